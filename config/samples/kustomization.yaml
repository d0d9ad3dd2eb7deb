# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The basic samples, which notify only hooks.example.com. README.md lists the others.
#
#   kubectl apply -n NAMESPACE -k config/samples
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- secret_ops-webhook.yaml
- notificationprovider_ops-webhook.yaml
- notificationprovider_pager.yaml
- workitem_renew-ingress-certificate.yaml
- workitem_rotate-database-password.yaml
- workitem_upgrade-cluster.yaml
components:
- ../kustomize
