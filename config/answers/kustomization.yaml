# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: messages have a link to a page on which people answer, for config/default and config/split. List this
# directory under components in your overlay. docs/guides/answer-links.md says what else it needs: a Secret with a key, a ConfigMap with
# the page's address, and a way to its Service from outside.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- deployment
- network
- rbac
patches:
# Its metrics are for callers with a token, about which it asks the API server.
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
    labelSelector: app.kubernetes.io/component notin (planner, answers)
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --answer-url=$(ANSWER_URL)
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --answer-key-dir=/etc/workitem/answers
- target:
    kind: Deployment
    labelSelector: app.kubernetes.io/component notin (planner, answers)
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
              optional: true # Without it, people are told all the same.
