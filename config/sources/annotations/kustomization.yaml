# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# WorkItemSource presets for the annotation workitem.dev/expires, each with the RBAC permissions that it needs. The class
# and the namespace of an item decide who is notified, and when. See docs/guides/expiry-dates.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- cronjobs.yaml
- deployments.yaml
- namespaces.yaml
- statefulsets.yaml
# Disabled by default, because it needs permission to read all ConfigMaps.
# - configmaps.yaml
