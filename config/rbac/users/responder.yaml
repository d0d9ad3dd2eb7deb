# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows completing, cancelling, reopening, snoozing and acknowledging items. RBAC cannot restrict individual fields, so
# the role grants patch but not update, and the admission policy workitem-operator-answers restricts such users to these
# changes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-responder
  labels:
    app.kubernetes.io/name: workitem-operator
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
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - patch
