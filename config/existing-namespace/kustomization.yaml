# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: installs into an existing, shared namespace. The namespace is not created, labeled or deleted.
# Add this directory to components in your overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- patch: |-
    apiVersion: v1
    kind: Namespace
    metadata:
      name: workitem-system
    $patch: delete
