apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
  name: workitem-admin
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - process
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: workitem-editor
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - process
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-responder
rules:
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-restorer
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: workitem-viewer
rules:
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
