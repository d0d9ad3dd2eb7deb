# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: lets sources query the Prometheus that the Prometheus Operator runs in the namespace monitoring. Add this
# directory to components in your overlay. For another server, copy and edit it. See docs/guides/expiry-dates.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target:
    kind: Deployment
    labelSelector: app.kubernetes.io/component=planner
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --prometheus-url=http://prometheus-operated.monitoring:9090
# The port is that of the Prometheus pod, which can differ from that of its Service.
- target:
    kind: NetworkPolicy
    name: workitem-operator-planner
  patch: |-
    - op: add
      path: /spec/egress/-
      value:
        to: [{namespaceSelector: {}}]
        ports: [{port: 9090}]
