# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: adds answer links to notifications and deploys the answer page. Works with config/default and config/split.
# Add this directory to components in your overlay. It also needs a Secret with a signing key, a ConfigMap with the
# page's URL, and external access to the Service. See docs/guides/answer-links.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- deployment
- network
- rbac
patches:
# The metrics endpoint authenticates and authorizes clients through the API server.
- target:
    kind: ClusterRoleBinding
    name: workitem-operator-callers
  patch: |-
    - op: add
      path: /subjects/-
      value:
        kind: ServiceAccount
        name: workitem-operator-answers
        namespace: workitem-system
- target:
    kind: Deployment
    labelSelector: app.kubernetes.io/component notin (planner, answers, board)
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --answer-url=$(ANSWER_URL)
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --answer-key-dir=/etc/workitem/answers
- target:
    kind: Deployment
    labelSelector: app.kubernetes.io/component notin (planner, answers, board)
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: any
    spec:
      template:
        spec:
          containers:
          - name: manager
            env:
            - name: ANSWER_URL
              valueFrom:
                configMapKeyRef:
                  name: workitem-operator-answers
                  key: url
            volumeMounts:
            - name: answer-keys
              mountPath: /etc/workitem/answers
              readOnly: true
          volumes:
          - name: answer-keys
            secret:
              secretName: workitem-operator-answers
              optional: true # Notifications are still sent if it is missing.
