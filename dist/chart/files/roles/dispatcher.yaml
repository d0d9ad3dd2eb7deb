apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-dispatcher
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - list
  - update
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes/status
  - notificationproviders/status
  verbs:
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
