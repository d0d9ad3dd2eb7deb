apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board-editing
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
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
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board-editing
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-board-editing
subjects:
- kind: ServiceAccount
  name: workitem-operator-board
  namespace: workitem-system
