apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
  - ports:
    - port: 443
    - port: 6443
    - port: 8443
  ingress:
  - ports:
    - port: metrics
    - port: health
  podSelector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  policyTypes:
  - Ingress
  - Egress
