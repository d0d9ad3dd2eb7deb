# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Exposes the answer page through an Ingress. Replace the host name and the ingress class.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: workitem-answers
  namespace: workitem-system
spec:
  ingressClassName: nginx
  tls:
  - hosts:
    - workitems.example.com
    secretName: workitems-example-com
  rules:
  - host: workitems.example.com
    http:
      paths:
      - path: /a/
        pathType: Prefix
        backend:
          service:
            name: workitem-operator-answers
            port:
              name: http
