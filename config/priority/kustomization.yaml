# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: gives the operator a higher priority than ordinary pods. Add this directory to components in your overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- priorityclass.yaml
patches:
- target:
    kind: Deployment
  patch: |-
    - op: add
      path: /spec/template/spec/priorityClassName
      value: workitem-operator
