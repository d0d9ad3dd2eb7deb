# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Leader election for the WorkItem controller. The Lease name depends on --watch-namespaces, so the admission policy
# workitem-operator-leases restricts it instead of resourceNames.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: workitem-operator-election
  namespace: workitem-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
