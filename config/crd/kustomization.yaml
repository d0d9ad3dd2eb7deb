# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- bases/workitem.dev_notificationoutboxes.yaml
- bases/workitem.dev_notificationproviders.yaml
- bases/workitem.dev_workitemclasses.yaml
- bases/workitem.dev_workitems.yaml
- bases/workitem.dev_workitemschedules.yaml
- bases/workitem.dev_workitemsources.yaml
# Deleting a CRD deletes all of its objects, so kubectl (see config/protection), Flux and Argo CD must keep the CRDs when they
# remove the operator.
labels:
- pairs:
    workitem.dev/protected: "true"
commonAnnotations:
  argocd.argoproj.io/sync-options: Prune=false,Delete=false
  kustomize.toolkit.fluxcd.io/prune: disabled
