# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Grants the editor permissions and write access to NotificationProviders. A provider can send any Secret in its
# namespace to any address, so grant this role only to users who are allowed to read those Secrets. The role also allows
# deleting outboxes, which resolves a name conflict. See docs/operations/troubleshooting.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-admin
  labels:
    app.kubernetes.io/name: workitem-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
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
  - notificationproviders
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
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
