# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Users keep Secrets, providers and items here too, so the namespace outlives the operator. Like the CRDs, it lacks the label
# app.kubernetes.io/name, which selects what to uninstall.
apiVersion: v1
kind: Namespace
metadata:
  name: workitem-system
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    workitem.dev/protected: "true"
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
