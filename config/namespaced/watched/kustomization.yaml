# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The manager's permissions in a watched namespace: the ClusterRoles of config/default, converted to Roles.
resources:
- ../../rbac/workitem
- ../../rbac/dispatcher
- bindings.yaml
patches:
- target:
    kind: ClusterRole
  options:
    allowKindChange: true
  patch: |-
    - op: replace
      path: /kind
      value: Role
