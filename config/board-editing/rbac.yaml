# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The board edits with the verb patch from its main role. Never add update, which would lift the limits that
# config/policy/answers.yaml sets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-operator-board-editing
  labels:
    app.kubernetes.io/name: workitem-operator
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
# The form offers a new team the providers that it may use. A shared provider selects namespaces by their labels.
# Their annotations name a class and a time zone. Every account may read the classes; see config/rbac/classes.
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: workitem-operator-board-editing
  labels:
    app.kubernetes.io/name: workitem-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-board-editing
subjects:
- kind: ServiceAccount
  name: workitem-operator-board
  namespace: workitem-system
