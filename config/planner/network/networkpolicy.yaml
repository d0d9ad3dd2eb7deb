# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: workitem-operator-planner
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
      app.kubernetes.io/component: planner
  policyTypes:
  - Ingress
  - Egress
  ingress:
  - ports:
    - port: metrics
    - port: health
  # Allow only DNS and the API server. No selector matches the API server on every network, so its usual ports are open.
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
