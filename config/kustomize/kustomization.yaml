# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A component for kustomizations that contain WorkItems and providers. It makes namePrefix, nameSuffix and
# secretGenerator update references to providers and Secrets. Add this directory to components, by path or URL.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations:
- namereference.yaml
