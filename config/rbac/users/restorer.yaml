# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows restoring the status of items and schedules from a backup. The admission policy workitem-operator-records
# checks the verb restore at cluster scope, so this role needs a ClusterRoleBinding. It is not aggregated, because a
# forged status could resolve the incidents of other namespaces at a shared provider.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-restorer
  labels:
    app.kubernetes.io/name: workitem-operator
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  - workitemschedules
  verbs:
  - restore
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  - workitemschedules/status
  verbs:
  - get
  - patch
  - update
