# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Exposes the board through an Ingress. Replace the host name, and set ingressClassName if the cluster has no default class.
# docs/guides/team-board.md lists what the proxy must allow.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: workitem-board
  namespace: workitem-system
spec:
  tls:
  - hosts:
    - board.example.com
    secretName: board-example-com
  rules:
  - host: board.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: workitem-operator-board
            port:
              name: http
