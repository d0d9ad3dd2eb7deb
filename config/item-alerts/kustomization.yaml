# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: alerts for each WorkItem that is due soon or overdue. They need the Prometheus Operator and
# kube-state-metrics. Add this directory to resources in your overlay. See docs/guides/alertmanager.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- rules.yaml
