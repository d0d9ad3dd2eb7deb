---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-operator-workitem
rules:
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - create
  - get
  - list
  - watch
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
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  verbs:
  - patch
  - update
