# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: workitem-operator-planner
  labels:
    app.kubernetes.io/name: workitem-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-planner
subjects:
- kind: ServiceAccount
  name: workitem-operator-planner
  namespace: workitem-system
---
# Permission to read the resources that sources watch, aggregated from ClusterRoles with the label
# workitem.dev/aggregate-to-source. Do not set rules, even to an empty list: the aggregation controller owns the field,
# and server-side apply would conflict with it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-operator-planner-sources
  labels:
    app.kubernetes.io/name: workitem-operator
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      workitem.dev/aggregate-to-source: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: workitem-operator-planner-sources
  labels:
    app.kubernetes.io/name: workitem-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-operator-planner-sources
subjects:
- kind: ServiceAccount
  name: workitem-operator-planner
  namespace: workitem-system
