# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each cert-manager Certificate, to detect late renewals. The item is due a grace period
# after a new certificate is needed: at status.renewalTime, or when the Certificate is created or stops being
# Ready. It then keeps its date until a certificate is issued. Do not add reminders, because they would fire
# before every healthy renewal.
#
# The grace period is 2 hours, which allows for cert-manager's first retry, or a quarter of the time from
# renewal to expiry if that is shorter. If no renewal is scheduled before expiry, the source expects one after
# two thirds of the lifetime.
#
# An issuer can cut certificates to its CA's end. The item is overdue as soon as a renewal leaves the expiry
# unchanged, and until one extends it.
#
# The two sources differ only in the certificate lifetime that they select: more than 100 days, or up to 100
# days. If you rename one, change its name in the expression of the other.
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
  annotations:
    workitem.dev/optional-resource: certificates.cert-manager.io
spec:
  resource: {group: cert-manager.io, version: v1, resource: certificates}
  dueTimeExpression: |-
    cel.bind(status, object.?status.orValue({}),
    cel.bind(created, int(timestamp(object.metadata.creationTimestamp)),
    cel.bind(isIssued, has(status.notAfter),
    cel.bind(expiry, isIssued ? int(timestamp(status.notAfter)) : created,
    cel.bind(lifetime, isIssued ? expiry - status.?notBefore.optMap(t, int(timestamp(t))).orValue(created) :
      duration(object.?spec.duration.orValue('2160h')).getSeconds(),
    cel.bind(scheduled, status.?renewalTime.optMap(t, int(timestamp(t))).orValue(expiry),
    cel.bind(renewal, scheduled < expiry ? scheduled : expiry - lifetime / 3,
    cel.bind(grace, isIssued ? [7200, (expiry - renewal) / 4].min() : 7200,
    cel.bind(now, item.?reconcileTime.optMap(t, int(t)).orValue(0),
    // The date of the existing item, unless it belongs to an earlier certificate whose successor is due too.
    cel.bind(current, [?item.?date].map(t, int(timestamp(t)))
      .filter(t, !isIssued || renewal > now || t >= expiry - lifetime),
    // Only an edit or an ACME server can move the renewal time into the past.
    cel.bind(mayHaveMoved, object.metadata.?generation.orValue(0) != 1 || has(status.acme),
    // cert-manager neither retries nor clears a failure that precedes the renewal time.
    cel.bind(failed, [?status.?lastFailureTime].map(t, int(timestamp(t))).filter(t, isIssued &&
      t >= status.?acme.ari.suggestedWindow.start.optMap(s, int(timestamp(s))).orValue(renewal)),
    // A certificate with WindowError is valid, and is renewed outside its windows.
    cel.bind(reported, failed + status.?conditions.orValue([]).filter(c, c.type == 'Issuing' ? c.status == 'True' :
        c.type == 'Ready' && c.status != 'True' && c.?reason.orValue('') != 'WindowError')
      .map(c, c.?lastTransitionTime.optMap(t, int(timestamp(t))).orValue(created)),
    // Since when a certificate is needed; empty if none is. The renewal time can change before the conditions do.
    cel.bind(since, reported != [] ? [reported.min()] : !isIssued ? [created] :
      renewal <= now && (mayHaveMoved || current.exists(t, t <= now)) ? [now] : [],
    // The status has only the time of the latest attempt, so a long failure counts from the renewal time.
    cel.bind(start, since == [] ? renewal :
      (isIssued && since[0] >= expiry) || (failed != [] && (!mayHaveMoved || status.?failedIssuanceAttempts.orValue(0) > 2))
      ? [renewal, since[0]].min() : since[0],
    // The lifetime is not reliable while the certificate is missing, temporary or about to be replaced early.
    cel.bind(isSelected, since.exists(t, !isIssued || t < renewal) && (has(item.date) || 'short-certificates' in otherSources)
      ? has(item.date) : item.?unextended.lifetime.optMap(d, d.getSeconds()).orValue(lifetime) > 100 * 86400,
      !isSelected ? dyn(null) :
      has(item.unextended) ? item.unextended.since :
      timestamp(current.filter(t, since.exists(s, t <= [now, s + 7200].max())).first().orValue(start + grace))
    ))))))))))))))))
  titleExpression: |-
    !object.?status.notAfter.hasValue() ? 'Issuance of certificate ' + object.metadata.name + ', which is missing' :
    has(item.unextended)
    ? 'Renewal did not extend certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter :
    object.?spec.renewal.policy.orValue('') == 'Disabled'
    ? 'Manual renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter
    : 'Renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter
  descriptionExpression: |-
    'DNS names: ' + object.spec.?dnsNames.orValue(['none']).join(', ') + '. ' + (
      !object.?status.notAfter.hasValue() ? 'Its Secret has no certificate. If this item is overdue, none was issued in time.' :
      has(item.unextended)
      ? 'The issuer probably cuts certificates to the end of its CA. Renew that CA, then run cmctl renew.' :
      object.?spec.renewal.policy.orValue('') == 'Disabled'
      ? 'Automatic renewal is disabled by spec.renewal.policy. Renew it with cmctl renew, or enable renewal.'
      : 'If this item is overdue, cert-manager has not renewed it in time.'
    ) + ' See: kubectl -n ' + object.metadata.namespace + ' describe certificates.cert-manager.io ' + object.metadata.name
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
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
  annotations:
    workitem.dev/optional-resource: certificates.cert-manager.io
spec:
  resource: {group: cert-manager.io, version: v1, resource: certificates}
  dueTimeExpression: |-
    cel.bind(status, object.?status.orValue({}),
    cel.bind(created, int(timestamp(object.metadata.creationTimestamp)),
    cel.bind(isIssued, has(status.notAfter),
    cel.bind(expiry, isIssued ? int(timestamp(status.notAfter)) : created,
    cel.bind(lifetime, isIssued ? expiry - status.?notBefore.optMap(t, int(timestamp(t))).orValue(created) :
      duration(object.?spec.duration.orValue('2160h')).getSeconds(),
    cel.bind(scheduled, status.?renewalTime.optMap(t, int(timestamp(t))).orValue(expiry),
    cel.bind(renewal, scheduled < expiry ? scheduled : expiry - lifetime / 3,
    cel.bind(grace, isIssued ? [7200, (expiry - renewal) / 4].min() : 7200,
    cel.bind(now, item.?reconcileTime.optMap(t, int(t)).orValue(0),
    // The date of the existing item, unless it belongs to an earlier certificate whose successor is due too.
    cel.bind(current, [?item.?date].map(t, int(timestamp(t)))
      .filter(t, !isIssued || renewal > now || t >= expiry - lifetime),
    // Only an edit or an ACME server can move the renewal time into the past.
    cel.bind(mayHaveMoved, object.metadata.?generation.orValue(0) != 1 || has(status.acme),
    // cert-manager neither retries nor clears a failure that precedes the renewal time.
    cel.bind(failed, [?status.?lastFailureTime].map(t, int(timestamp(t))).filter(t, isIssued &&
      t >= status.?acme.ari.suggestedWindow.start.optMap(s, int(timestamp(s))).orValue(renewal)),
    // A certificate with WindowError is valid, and is renewed outside its windows.
    cel.bind(reported, failed + status.?conditions.orValue([]).filter(c, c.type == 'Issuing' ? c.status == 'True' :
        c.type == 'Ready' && c.status != 'True' && c.?reason.orValue('') != 'WindowError')
      .map(c, c.?lastTransitionTime.optMap(t, int(timestamp(t))).orValue(created)),
    // Since when a certificate is needed; empty if none is. The renewal time can change before the conditions do.
    cel.bind(since, reported != [] ? [reported.min()] : !isIssued ? [created] :
      renewal <= now && (mayHaveMoved || current.exists(t, t <= now)) ? [now] : [],
    // The status has only the time of the latest attempt, so a long failure counts from the renewal time.
    cel.bind(start, since == [] ? renewal :
      (isIssued && since[0] >= expiry) || (failed != [] && (!mayHaveMoved || status.?failedIssuanceAttempts.orValue(0) > 2))
      ? [renewal, since[0]].min() : since[0],
    // The lifetime is not reliable while the certificate is missing, temporary or about to be replaced early.
    cel.bind(isSelected, since.exists(t, !isIssued || t < renewal) && (has(item.date) || 'certificates' in otherSources)
      ? has(item.date) : item.?unextended.lifetime.optMap(d, d.getSeconds()).orValue(lifetime) <= 100 * 86400,
      !isSelected ? dyn(null) :
      has(item.unextended) ? item.unextended.since :
      timestamp(current.filter(t, since.exists(s, t <= [now, s + 7200].max())).first().orValue(start + grace))
    ))))))))))))))))
  titleExpression: |-
    !object.?status.notAfter.hasValue() ? 'Issuance of certificate ' + object.metadata.name + ', which is missing' :
    has(item.unextended)
    ? 'Renewal did not extend certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter :
    object.?spec.renewal.policy.orValue('') == 'Disabled'
    ? 'Manual renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter
    : 'Renewal of certificate ' + object.metadata.name + ', which expires at ' + object.status.notAfter
  descriptionExpression: |-
    'DNS names: ' + object.spec.?dnsNames.orValue(['none']).join(', ') + '. ' + (
      !object.?status.notAfter.hasValue() ? 'Its Secret has no certificate. If this item is overdue, none was issued in time.' :
      has(item.unextended)
      ? 'The issuer probably cuts certificates to the end of its CA. Renew that CA, then run cmctl renew.' :
      object.?spec.renewal.policy.orValue('') == 'Disabled'
      ? 'Automatic renewal is disabled by spec.renewal.policy. Renew it with cmctl renew, or enable renewal.'
      : 'If this item is overdue, cert-manager has not renewed it in time.'
    ) + ' See: kubectl -n ' + object.metadata.namespace + ' describe certificates.cert-manager.io ' + object.metadata.name
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      priority: High
      notify:
      - providerName: platform/team-chat
      repeatEvery: 1d
