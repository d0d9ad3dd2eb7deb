apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
rules:
- apiGroups:
  - ""
  resourceNames:
  - workitem-operator-sign-outs
  resources:
  - configmaps
  verbs:
  - create
  - get
  - patch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-board
subjects:
- kind: ServiceAccount
  name: workitem-operator-board
  namespace: workitem-system
