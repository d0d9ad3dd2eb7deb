apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator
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
  - to:
    - namespaceSelector: {}
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 169.254.0.0/16
        - 168.63.129.16/32
    - ipBlock:
        cidr: ::/0
        except:
        - fe80::/10
  ingress:
  - ports:
    - port: metrics
    - port: trigger
    - port: health
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values:
      - planner
      - answers
      - board
    matchLabels:
      app.kubernetes.io/name: workitem-operator
  policyTypes:
  - Ingress
  - Egress
