---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-operator-answers
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - patch
