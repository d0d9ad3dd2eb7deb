# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

image:
  # Where the image is.
  repository: ghcr.io/workitem-operator/manager
  # Its tag; empty is the chart's appVersion.
  tag: ""
  # Its digest, `sha256:…`, which counts instead of the tag.
  digest: ""
  # `Always`, `IfNotPresent` or `Never`; empty leaves it to Kubernetes.
  pullPolicy: ""
# Secrets with the registry's credentials, by name or as `{name: …}`.
imagePullSecrets: []

# Pods of each Deployment; `null` leaves the number to an autoscaler.
replicas: 2
# Run two Deployments: one commits transitions, the other reads Secrets and calls providers.
split: false
# The namespaces to serve, which must exist; empty is all. The manager has no rights on items and Secrets elsewhere.
watchNamespaces: []
# Closed address ranges that providers may reach, such as `100.64.0.0/10`.
allowProviderCidrs: []
# How long calls may go on after a stop has begun. The pod's own grace period follows it.
gracePeriodSeconds: 10
# More flags for the manager, such as `--zap-log-level=debug`.
extraArgs: []
# Environment variables, as `{name: …, value: …}` or with `valueFrom`.
env: []
# More volumes of the pods, such as a Secret with certificates.
extraVolumes: []
# Where the container has them.
extraVolumeMounts: []

metrics:
  # Serve metrics over HTTPS, with a Service.
  enabled: true
monitoring:
  # Have Prometheus scrape the pods and ring when notifications do not leave, with a dashboard for Grafana. It needs the Prometheus operator.
  enabled: false
  # More labels for these objects, such as `release: kube-prometheus-stack`, by which a Prometheus may select them.
  labels: {}
trigger:
  # Serve the HTTP trigger, with a Service.
  enabled: true
# A Secret with `tls.crt` and `tls.key` for metrics and trigger; empty is a self-signed certificate.
tlsSecretName: ""

planner:
  # Make items from schedules and from the dates of other objects, in a Deployment of its own. It is left out with `watchNamespaces`.
  enabled: true
answers:
  # Have messages link to a page on which people answer, which runs in a Deployment of its own. See docs/guides/answer-links.md.
  enabled: false
  # The address under which people reach that page, such as `https://workitems.example.com`.
  url: ""
  # The Secret with the keys that sign the links; empty is the release's name followed by `-operator-answers`.
  secretName: ""
  # The time zone of the page for browsers without scripts, such as `Europe/Berlin`; empty is UTC.
  timeZone: ""
crds:
  # Install and upgrade the definitions. They stay when the release is uninstalled.
  enabled: true
policies:
  # Admission policies that limit the operator and other writers.
  enabled: true
userRoles:
  # ClusterRoles for people, and for reading metrics.
  enabled: true
networkPolicy:
  # Limit the traffic of the pods.
  enabled: true
  # The ports of the API server: that of the Service `kubernetes` and those of its endpoints.
  apiServerPorts: [443, 6443, 8443]
podDisruptionBudget:
  # Let a drain evict one pod at a time.
  enabled: true
priorityClass:
  # Create and use a PriorityClass above that of ordinary pods.
  create: false
  # An existing PriorityClass to use instead.
  name: ""

# Requests and limits of each pod. A limit of CPU is only for quotas that ask for one: set it to `1` or more.
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 512Mi
# More labels for the pods.
podLabels: {}
# More annotations for the pods.
podAnnotations: {}
# More annotations for the ServiceAccounts.
serviceAccountAnnotations: {}
# Labels of the nodes that the pods may run on.
nodeSelector: {}
# Taints that the pods tolerate.
tolerations: []
# The pods' affinity; empty prefers different nodes.
affinity: {}
# How the pods are spread; empty prefers different zones.
topologySpreadConstraints: []

# What follows the release's name in every name; empty is `operator`.
nameOverride: ""
# The prefix of every name, in place of both.
fullnameOverride: ""
