# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: deploys the team board, and links to it from messages. Works with config/default and config/split. Add this
# directory to components in your overlay, after config/answers. It also needs a ConfigMap and a Secret with the sign-in
# settings, and external access to the Service. See docs/guides/team-board.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- deployment
- network
- rbac
patches:
- target:
    kind: Deployment
    labelSelector: app.kubernetes.io/component notin (planner, board)
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --board-url=$(BOARD_URL)
    - op: add
      path: /spec/template/spec/containers/0/env/-
      value:
        name: BOARD_URL
        valueFrom:
          configMapKeyRef:
            name: workitem-operator-board
            key: url
