# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each issued cert-manager Certificate, to detect late renewals. The item is due at
# status.renewalTime plus a grace period. A successful renewal moves the due time before the item becomes
# overdue. Do not add reminders, because they would fire before every healthy renewal.
#
# The grace period is 2 hours, which allows for cert-manager's first retry, or a quarter of the time from
# renewal to expiry if that is shorter. If no renewal is scheduled before expiry, the source expects one after
# two thirds of the lifetime.
#
# The two sources differ only in the certificate lifetime that they select: more than 100 days, or up to 100
# days.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-certificates
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: ["cert-manager.io"]
  resources: [certificates]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: certificates
spec:
  resource: {group: cert-manager.io, version: v1, resource: certificates}
  dueTimeExpression: |-
    !object.?status.notAfter.hasValue() ? dyn(null) :
    cel.bind(expiry, int(timestamp(object.status.notAfter)),
    cel.bind(lifetime, expiry - int(timestamp(object.status.?notBefore.orValue(object.metadata.creationTimestamp))),
    cel.bind(scheduled, int(timestamp(object.status.?renewalTime.orValue(object.status.notAfter))),
    cel.bind(renewal, scheduled < expiry ? scheduled : expiry - lifetime / 3,
      lifetime > 100 * 86400 ? timestamp(renewal + [2 * 3600, (expiry - renewal) / 4].min()) : null))))
  titleExpression: "'Renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter"
  descriptionExpression: |-
    'DNS names: ' + object.spec.?dnsNames.orValue(['none']).join(', ') +
    '. If this item is overdue, cert-manager has not renewed it in time. See: kubectl -n ' + object.metadata.namespace +
    ' describe certificates.cert-manager.io ' + object.metadata.name
  template:
    spec:
      priority: High
      notify:
      - providerName: platform/team-chat
      repeatEvery: 1d
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: short-certificates
spec:
  resource: {group: cert-manager.io, version: v1, resource: certificates}
  dueTimeExpression: |-
    !object.?status.notAfter.hasValue() ? dyn(null) :
    cel.bind(expiry, int(timestamp(object.status.notAfter)),
    cel.bind(lifetime, expiry - int(timestamp(object.status.?notBefore.orValue(object.metadata.creationTimestamp))),
    cel.bind(scheduled, int(timestamp(object.status.?renewalTime.orValue(object.status.notAfter))),
    cel.bind(renewal, scheduled < expiry ? scheduled : expiry - lifetime / 3,
      lifetime <= 100 * 86400 ? timestamp(renewal + [2 * 3600, (expiry - renewal) / 4].min()) : null))))
  titleExpression: "'Renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter"
  descriptionExpression: |-
    'DNS names: ' + object.spec.?dnsNames.orValue(['none']).join(', ') +
    '. If this item is overdue, cert-manager has not renewed it in time. See: kubectl -n ' + object.metadata.namespace +
    ' describe certificates.cert-manager.io ' + object.metadata.name
  template:
    spec:
      priority: High
      notify:
      - providerName: platform/team-chat
      repeatEvery: 1d
