# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Warns when a request asks for a notification that will not be sent, means another day than the one that it names, or
# completes a due time that the item never had. It never denies, and ignores mistakes that the stored object already has.
# Status writes use a subresource, which the rule does not match.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-warnings
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - workitems
      - workitemschedules
      - workitemsources
  matchConditions:
  # The author of a template gets the warning once. The planner would log it for every item.
  - name: is-not-operator
    expression: >-
      !request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$')
  # The plugin and the pages have their own warnings, which name a flag or a row.
  - name: is-not-plugin-or-page
    expression: >-
      !(dyn(request.options).?fieldManager.orValue('') in ['kubectl-workitem', 'workitem-import', 'workitem-answers'])
  variables:
  - name: isItem
    expression: request.resource.resource == 'workitems'
  - name: creates
    expression: request.operation == 'CREATE'
  # CEL has no functions, so a list holds a value after the request, and for an update then the value before it.
  - name: specs
    expression: >-
      (variables.creates ? [dyn(object)] : [dyn(object), dyn(oldObject)])
      .map(o, variables.isItem ? o.spec : o.spec.?template.?spec.orValue({}))
  - name: spec
    expression: variables.specs[0]
  - name: oldSpec
    expression: variables.specs[1]
  - name: path
    expression: "variables.isItem ? 'spec' : 'spec.template.spec'"
  # The settings that have no provider to notify. An item without a date is not expected to notify yet. One that names a class or
  # no provider at all may inherit its providers, and the operator reports if it does not.
  - name: unusable
    expression: >-
      variables.specs.map(s, (variables.isItem && !has(s.dueTime) && !has(s.dueDate)) ||
      (has(s.notify) ? s.notify.size() > 0 : has(s.className) ||
      (s.?escalations.orValue([]).size() == 0 && s.?reminders.orValue([]).all(r, r.?notify.orValue([]).size() == 0))) ? [] :
      s.?reminders.orValue([]).filter(r, r.?notify.orValue([]).size() == 0).map(r, 'the reminder ' + string(r.before)) +
      (has(s.repeatEvery) && !has(s.className) && s.?escalations.orValue([]).size() == 0 ? ['repeatEvery'] : []))
  - name: newlyUnusable
    expression: variables.unusable[0].filter(setting, variables.creates || !(setting in variables.unusable[1]))
  # Stands for a missing time. Validation rejects times before 1970.
  - name: unset
    expression: "'1900-01-01T00:00:00Z'"
  # As in deadline.SpecZone. An unknown one fails the validation, which is then ignored.
  - name: zone
    expression: >-
      string(variables.spec.?timeZone.or(variables.spec.?renewal.?timeZone).orValue(!has(variables.spec.dueDate) ? 'UTC' :
      dyn(object).?status.?inherited.?timeZone.orValue('UTC')))
  # Times are parsed before they are compared, because a manifest can write the same instant with another offset. A day becomes
  # 09:00 in the item's zone, as in answers.yaml.
  - name: times
    expression: >-
      variables.specs.map(s, [dyn(s), dyn(s.?completion.orValue({})), dyn(s.?rescheduled.orValue({})),
      dyn({?'dueTime': s.?rescheduled.?replaces, ?'dueDate': s.?rescheduled.?replacesDate})]
      .map(r, ([timestamp(r.?dueTime.orValue(variables.unset))] + (!has(r.dueDate) ? [] :
      [timestamp(r.dueDate.substring(0, 10) + 'T09:00:00Z')]
      .map(t, t + duration(string((t.getDate(variables.zone) == t.getDate('UTC') ? 9 : 33) * 60 -
      t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + 'm'))
      .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + 'm')))).max()))
      .map(t, {'manifest': t[0], 'completed': t[1], 'rescheduled': t[2], 'replaced': t[3]})
  - name: after
    expression: variables.times[0]
  - name: before
    expression: variables.times[1]
  # Kustomize turns an unquoted date into midnight UTC, which is the day before in America. Schedules and sources write any time
  # in UTC. checkMidnight in the plugin's validate command has the same rule.
  - name: missesDay
    expression: >-
      variables.specs.map(s, s.?allDay.orValue(false) && has(s.dueTime) && timestamp(s.dueTime).getDate('UTC') !=
      timestamp(s.dueTime).getDate(s.?timeZone.orValue(s.?renewal.?timeZone.orValue('UTC'))))
  - name: newlyMissesDay
    expression: >-
      variables.spec.?dueTime.orValue('').endsWith('T00:00:00Z') && variables.missesDay[0] &&
      (variables.creates || !variables.missesDay[1] || variables.after.manifest != variables.before.manifest) &&
      !dyn(object.metadata).?labels.orValue({}).exists(key, key in ['workitem.dev/schedule', 'workitem.dev/source'])
  # A renewed item ignores a change to a due time that is already completed, as in deadline.isRescheduled.
  - name: keepsRenewal
    expression: >-
      variables.after.manifest <= variables.after.completed && variables.after.completed < variables.after.rescheduled
  - name: namesCompleted
    expression: variables.spec.?completion.?dueTime.hasValue() || variables.spec.?completion.?dueDate.hasValue()
  # A completion of an earlier due time leaves the item active, as in deadline.Wanted. So does an action that has lapsed.
  - name: hasLaterDeadline
    expression: >-
      variables.namesCompleted && (variables.after.completed < variables.after.manifest || variables.keepsRenewal)
  - name: isFinished
    expression: >-
      variables.isItem &&
      !dyn(object).?status.?movedActions.orValue([]).exists(a, a.type == variables.spec.state && a.state == 'Lapsed') &&
      (variables.spec.state == 'Cancelled' || (variables.spec.state == 'Completed' && !variables.hasLaterDeadline))
  - name: changesCompletedTime
    expression: >-
      variables.isItem && !variables.creates && variables.namesCompleted &&
      (variables.spec.completion.?dueDate != variables.oldSpec.?completion.?dueDate ||
      variables.after.completed != variables.before.completed)
  # As in deadline.isRescheduled. The status would name the former date until the operator has seen a renewal.
  - name: wasRescheduled
    expression: >-
      has(variables.oldSpec.rescheduled) &&
      (((has(variables.oldSpec.dueTime) || has(variables.oldSpec.dueDate)) &&
      variables.before.manifest <= variables.before.completed && variables.before.completed < variables.before.rescheduled) ||
      (variables.before.replaced == variables.before.manifest &&
      dyn(oldObject).?status.?overriddenReschedule != variables.oldSpec.?rescheduled))
  # The field and the value that complete the item. It is empty for an item without a date.
  - name: toComplete
    expression: >-
      [variables.wasRescheduled ? variables.oldSpec.rescheduled : variables.oldSpec].map(r,
      has(r.dueDate) ? ['dueDate', 'on ' + string(r.dueDate).substring(0, 10), 'day'] :
      has(r.dueTime) ? ['dueTime', 'at ' + string(r.dueTime), 'time'] : [])[0]
  # The history has the former dates. The last of them is only in observed until the operator has seen the move.
  - name: recordedDueTimes
    expression: >-
      ([dyn(oldObject).?status.?history.?observed.?dueTime] +
      dyn(oldObject).?status.?history.?deadlines.?formerDueTimes.orValue([]).map(f, f.?dueTime) +
      dyn(oldObject).?status.?history.?actions.orValue([]).filter(a, a.type == 'Rescheduled').map(a, a.?dueTime))
      .filter(t, t.hasValue()).map(t, timestamp(t.value()))
  - name: completesDay
    expression: has(variables.spec.completion.dueDate) || has(variables.spec.dueDate) || variables.spec.?allDay.orValue(false)
  - name: completesKnownTime
    expression: >-
      (variables.recordedDueTimes + [variables.after.manifest, variables.after.rescheduled, variables.after.replaced,
      variables.before.manifest, variables.before.rescheduled, variables.before.replaced])
      .exists(t, t == variables.after.completed || (variables.completesDay &&
      t.getFullYear(variables.zone) == variables.after.completed.getFullYear(variables.zone) &&
      t.getDayOfYear(variables.zone) == variables.after.completed.getDayOfYear(variables.zone)))
  # The plugin shares the guide's field manager, and has its own warning for an earlier date. It sets completion.time, as
  # does a backup that is applied over a new item. A merge patch only inherits the time of the previous completion.
  - name: recordsEarlierWork
    expression: >-
      has(variables.spec.completion.time) && variables.spec.?completion.?time != variables.oldSpec.?completion.?time &&
      (variables.after.completed < variables.after.manifest || variables.after.completed < variables.after.rescheduled)
  # The messages name the object, because kubectl does not, and prints identical warnings only once.
  validations:
  - expression: variables.newlyUnusable.size() == 0 || variables.isFinished
    message: a reminder or repeatEvery has no provider, so it sends nothing; add a provider to notify
    messageExpression: >-
      object.metadata.name + ' has no provider for ' + variables.newlyUnusable.join(' and ') +
      '; add one to ' + variables.path + '.notify'
  - expression: "!variables.newlyMissesDay"
    message: midnight UTC is the day before in the item's time zone; replace dueTime with dueDate
    messageExpression: >-
      object.metadata.name + ' is due at midnight UTC, which is the day before in ' + variables.zone +
      '; replace spec.dueTime with dueDate: ' + string(variables.spec.dueTime).substring(0, 10)
  - expression: >-
      !variables.changesCompletedTime || variables.toComplete.size() == 0 ||
      variables.completesKnownTime || variables.recordsEarlierWork
    message: the item has no record of the due time in spec.completion; set it to the due time that you completed
    messageExpression: >-
      object.metadata.name + ' has no record of the due time ' +
      string(variables.spec.completion.?dueDate.orValue(variables.spec.completion.?dueTime.orValue(''))) +
      '; to complete the work that is due ' + variables.toComplete[1] + ', set spec.completion.' + variables.toComplete[0] +
      ' to that ' + variables.toComplete[2]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-warnings
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-warnings
  validationActions:
  - Warn
