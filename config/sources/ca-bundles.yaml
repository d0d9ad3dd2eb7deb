# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each expired certificate of a CA bundle, and for the next ten to expire. A label on the
# ConfigMap names the key of the bundle:
#
#   kubectl label configmap trusted-cas workitem.dev/ca-bundle=ca.crt
#
# This ClusterRole lets the ServiceAccount workitem-operator-planner read every ConfigMap in the cluster. This source
# keeps only their certificates, but other sources can then read whole ConfigMaps. If the key is missing, the ConfigMap
# is reported as failed.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-ca-bundles
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: ca-bundles
spec:
  resource: {version: v1, resource: configmaps}
  certificates: {}
  selector:
    matchExpressions:
    - {key: workitem.dev/ca-bundle, operator: Exists}
  dueTimeExpression: |-
    cel.bind(key, object.metadata.labels['workitem.dev/ca-bundle'],
      certificateExpiries(object.?data[?key].or(object.?binaryData[?key])))
  titleExpression: "'The ' + certificate + ' in the CA bundle ' + object.metadata.name + ' expires'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      priority: High
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 90d
      - before: 30d
      - before: 7d
