# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sets every chart value to a non-default, for the golden file.
image:
  repository: registry.example.com/workitem/manager
  tag: v1.2.3
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  pullPolicy: Always
imagePullSecrets:
- name: registry
replicas: 3
clusterName: 123456789012
split: true
watchNamespaces: [team-a, team-b]
allowProviderCidrs: [10.0.0.0/8, "fd00::/8"]
gracePeriodSeconds: 45
extraArgs: [--zap-log-level=debug]
env:
- name: HTTPS_PROXY
  value: http://proxy.example.com:3128
- name: NODE_NAME
  valueFrom:
    fieldRef:
      fieldPath: spec.nodeName
extraVolumes:
- name: authorities
  configMap:
    name: authorities
extraVolumeMounts:
- name: authorities
  mountPath: /etc/ssl/certs
  readOnly: true
metrics:
  enabled: false
monitoring:
  enabled: true
  labels:
    release: prometheus
  tokenSecretName: workitem-scraper
trigger:
  enabled: true
tlsSecretName: workitem-tls
answers:
  enabled: true
  url: https://workitems.example.com
  secretName: link-keys
  timeZone: Europe/Berlin
crds:
  enabled: false
policies:
  enabled: false
userRoles:
  enabled: false
networkPolicy:
  enabled: false
  apiServerPorts: [443, 16443]
podDisruptionBudget:
  enabled: false
priorityClass:
  create: true
resources:
  requests:
    cpu: 200m
  limits:
    memory: 1Gi
podSecurityContext:
  runAsUser: 65532
securityContext:
  runAsGroup: 65532
commonLabels:
  cost-center: 4711
podLabels:
  team: platform
podAnnotations:
  example.com/note: "yes"
serviceAccountAnnotations:
  example.com/role: manager
nodeSelector:
  kubernetes.io/os: linux
tolerations:
- key: dedicated
  operator: Exists
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
      - matchExpressions:
        - {key: kubernetes.io/arch, operator: In, values: [amd64, arm64]}
topologySpreadConstraints:
- maxSkew: 2
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: DoNotSchedule
  labelSelector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
nameOverride: late
fullnameOverride: overdue
