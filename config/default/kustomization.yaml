# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# One Deployment for all namespaces.
resources:
- ../crd
- ../namespace
- ../rbac/workitem
- ../rbac/dispatcher
- ../rbac/callers
- ../rbac/classes
- ../rbac/election
- ../rbac/planner
- ../rbac/sharing
- ../rbac/users
- ../manager
- ../planner
- ../network
- ../policy
- ../protection
- bindings.yaml
