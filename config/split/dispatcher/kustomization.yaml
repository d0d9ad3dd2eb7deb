# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The dispatcher sends notifications and reports provider status. It does not serve the trigger endpoint.
resources:
- ../../manager
nameSuffix: -dispatcher
labels:
- pairs:
    app.kubernetes.io/component: dispatcher
  includeSelectors: true
patches:
- patch: |-
    apiVersion: v1
    kind: Service
    metadata:
      name: workitem-operator-trigger
      namespace: workitem-system
    $patch: delete
- patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: workitem-operator
      namespace: workitem-system
    spec:
      template:
        spec:
          containers:
          - name: manager
            args:
            - --controllers=dispatcher
            - --metrics-bind-address=:8443
            - --metrics-secure
            - --health-probe-bind-address=:8081
            lifecycle: null
            ports:
            - $patch: replace
            - name: metrics
              containerPort: 8443
            - name: health
              containerPort: 8081
