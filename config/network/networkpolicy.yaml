# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: workitem-operator
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  # The planner and the answer page do not connect to providers and have separate policies.
  podSelector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values:
      - planner
      - answers
      - board
  policyTypes:
  - Ingress
  - Egress
  # The metrics and trigger endpoints require a token. The health endpoints report only success or failure.
  ingress:
  - ports:
    - port: metrics
    - port: trigger
    - port: health
  egress:
  # DNS, including a DNS cache on the node.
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
  # The API server. No selector matches it on every network, so its usual ports are open to every address.
  - ports:
    - port: 443
    - port: 6443
    - port: 8443
  # Receivers inside and outside the cluster, at addresses that NotificationProviders specify. The manager itself blocks
  # loopback, link-local and API server addresses. These exceptions also block cloud metadata services.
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
