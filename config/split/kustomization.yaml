# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Two Deployments that watch all namespaces, each with its own ServiceAccount and RBAC permissions. Only the dispatcher
# reads Secrets and connects to receivers.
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
- workitem
- dispatcher
- ../planner
- ../network
- ../policy
- ../protection
- bindings.yaml
