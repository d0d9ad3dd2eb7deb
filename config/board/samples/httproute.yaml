# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Exposes the board through a Gateway with a TLS listener. Replace the host name and the Gateway.
# docs/guides/team-board.md lists what the proxy must allow. On GKE, use gke.yaml instead.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: workitem-board
  namespace: workitem-system
spec:
  parentRefs:
  - name: public
    namespace: gateways
    sectionName: https # The name of the HTTPS listener. Without it, the route also attaches to an HTTP listener.
  hostnames:
  - board.example.com
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /
    timeouts:
      request: 5m # For large downloads. Envoy ends a request after 15 seconds by default.
    backendRefs:
    - name: workitem-operator-board
      port: 80
