# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Exposes the board through an Ingress. Replace the host name and the ingress class.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: workitem-board
  namespace: workitem-system
  annotations:
    # The session cookies of a user with many groups exceed the default of 4k.
    nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
spec:
  ingressClassName: nginx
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
