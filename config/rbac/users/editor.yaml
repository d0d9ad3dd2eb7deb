# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows writing items, triggering reconciliation of due items, and annotating outboxes with manual decisions. It does
# not allow writing NotificationProviders, which can send the namespace's Secrets to any address.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-editor
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
# The plugin reads the namespace's annotations, to write no time zone that a new item inherits.
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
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
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - process
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - workitemschedules
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
