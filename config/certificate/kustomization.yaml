# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: serves the metrics and trigger endpoints of config/default with your own TLS certificate. The manager reads
# tls.crt and tls.key from the Secret workitem-operator-tls in workitem-system, and reloads them when they change. Add
# this directory to components in your overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target:
    kind: Deployment
    name: workitem-operator
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --metrics-cert-dir=/etc/workitem/tls
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --trigger-cert-dir=/etc/workitem/tls
- target:
    kind: Deployment
    name: workitem-operator
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: workitem-operator
    spec:
      template:
        spec:
          containers:
          - name: manager
            volumeMounts:
            - name: certificate
              mountPath: /etc/workitem/tls
              readOnly: true
          volumes:
          - name: certificate
            secret:
              secretName: workitem-operator-tls
