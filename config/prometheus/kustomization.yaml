# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: a ServiceMonitor and alerting rules for the Prometheus Operator. Add this directory to resources in your
# overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- monitor.yaml
- rules.yaml
