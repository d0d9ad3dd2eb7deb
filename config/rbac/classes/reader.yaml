# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows the operator and every other user to read WorkItemClasses. A class is cluster-scoped, so the roles that a namespace grants
# cannot allow this.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-operator-class-reader
  labels:
    app.kubernetes.io/name: workitem-operator
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitemclasses
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: workitem-operator-class-reader
  labels:
    app.kubernetes.io/name: workitem-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-class-reader
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:authenticated
