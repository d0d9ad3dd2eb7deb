# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# One Deployment that watches only the namespace team-a, with Roles in that namespace. To add a namespace, copy the
# team-a directory, change the namespace in the copy, list it here, and add it to --watch-namespaces.
resources:
- ../crd
- ../namespace
- ../rbac/callers
- ../rbac/election
- ../rbac/users
- ../manager
- ../network
- ../policy
- ../protection
- bindings.yaml
- team-a
patches:
- target:
    kind: Deployment
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/args/0
      value: --watch-namespaces=team-a
