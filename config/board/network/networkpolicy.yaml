# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: workitem-operator-board
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
      app.kubernetes.io/component: board
  policyTypes:
  - Ingress
  - Egress
  ingress:
  - ports:
    - port: http
    - port: metrics
  # Allow only DNS, the usual ports of the API server, and HTTPS.
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    # OpenShift's DNS pods listen on this port.
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
  - ports:
    - port: 443
    - port: 6443
    - port: 8443
  # The identity provider has its own rule, because the chart overwrites the API server's ports.
  - ports:
    - port: 443
