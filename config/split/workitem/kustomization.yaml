# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The WorkItem controller records transitions and creates outboxes.
resources:
- ../../manager
nameSuffix: -workitem
labels:
- pairs:
    app.kubernetes.io/component: workitem
  includeSelectors: true
patches:
- target:
    kind: Deployment
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/0
      value: --controllers=workitem
