apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  - workitemclasses
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules/status
  - workitemsources/status
  verbs:
  - patch
  - update
