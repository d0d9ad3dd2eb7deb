# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: a dashboard ConfigMap for the Grafana sidecar. Add this directory to resources in your overlay. Without the
# sidecar, import dashboard.json manually.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
- name: workitem-operator-dashboard
  namespace: workitem-system
  files:
  - workitem-operator.json=dashboard.json
  options:
    disableNameSuffixHash: true
    annotations:
      # Flux's postBuild.substitute would replace Grafana's variables.
      kustomize.toolkit.fluxcd.io/substitute: disabled
    labels:
      app.kubernetes.io/name: workitem-operator
      grafana_dashboard: "1"
