# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Grants read-only access to the operator's resources, but not to Secrets. Viewers can see provider URLs, so use
# webhook.urlFrom for a URL that contains a credential.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-viewer
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  - notificationproviders
  - workitems
  - workitemschedules
  - workitemsources
  verbs:
  - get
  - list
  - watch
