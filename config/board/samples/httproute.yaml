# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Exposes the board through a Gateway with a TLS listener. Replace the host name and the Gateway.
# docs/operations/board.md lists what the proxy must allow.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: workitem-board
  namespace: workitem-system
spec:
  parentRefs:
  - name: public
    namespace: gateways
  hostnames:
  - board.example.com
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /
    backendRefs:
    - name: workitem-operator-board
      port: 80
