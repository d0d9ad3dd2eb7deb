# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: workitem-operator-board
  labels:
    app.kubernetes.io/name: workitem-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-board
subjects:
- kind: ServiceAccount
  name: workitem-operator-board
  namespace: workitem-system
