# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: workitem-operator
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
  endpoints:
  - port: https
    scheme: https
    # Prometheus authenticates with its ServiceAccount token, which needs the workitem-metrics-reader role or
    # equivalent.
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    tlsConfig:
      insecureSkipVerify: true
    # Keeps the item's namespace in the namespace label, which Prometheus would otherwise set to the pod's namespace.
    honorLabels: true
    relabelings:
    # The trigger Service has a port with the same name.
    - action: keep
      sourceLabels:
      - __meta_kubernetes_pod_container_port_name
      regex: metrics
