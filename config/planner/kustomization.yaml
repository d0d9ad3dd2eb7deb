# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The planner creates WorkItems from schedules and sources. It has a separate ServiceAccount because it writes items and
# reads resources that the manager must not. It cannot read provider Secrets.
resources:
- deployment
- network
- rbac
