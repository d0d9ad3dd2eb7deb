# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows scraping the metrics endpoint. Bind it to the ServiceAccount of Prometheus or another scraper.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-metrics-reader
  labels:
    app.kubernetes.io/name: workitem-operator
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
