# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Numbers and booleans where Kubernetes expects strings, as users write them and as --set produces them.
image:
  tag: 20261201
imagePullSecrets: [registry]
replicas: "3"
watchNamespaces: [20261201, team-a]
gracePeriodSeconds: "45"
env:
- name: HTTP2
  value: false
- name: BUILD
  value: 20261201
- name: EMPTY
  value: null
resources:
  limits:
    cpu: 1
    memory: 1073741824
podLabels:
  build: 20261201
  team: null
podAnnotations:
  prometheus.io/scrape: true
  prometheus.io/port: 8443
serviceAccountAnnotations:
  example.com/number: 20261201
nodeSelector:
  example.com/fast: true
nameOverride: 7
