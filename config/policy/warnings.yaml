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
  # The settings that have no provider to notify. An item without a date is not expected to notify yet.
  - name: unusable
    expression: >-
      variables.specs.map(s, (variables.isItem && !has(s.dueTime)) || s.?notify.orValue([]).size() > 0 ? [] :
      s.?reminders.orValue([]).filter(r, r.?notify.orValue([]).size() == 0).map(r, 'the reminder ' + string(r.before)) +
      (has(s.repeatEvery) && s.?escalations.orValue([]).size() == 0 ? ['repeatEvery'] : []))
  - name: newlyUnusable
    expression: variables.unusable[0].filter(setting, variables.creates || !(setting in variables.unusable[1]))
  # Stands for a missing time. Validation rejects times before 1970.
  - name: unset
    expression: "'1900-01-01T00:00:00Z'"
  # Times are parsed before they are compared, because a manifest can write the same instant with another offset.
  - name: times
    expression: >-
      variables.specs.map(s, {
      'manifest': timestamp(s.?dueTime.orValue(variables.unset)),
      'completed': timestamp(s.?completion.?dueTime.orValue(variables.unset)),
      'rescheduled': timestamp(s.?rescheduled.?dueTime.orValue(variables.unset)),
      'replaced': timestamp(s.?rescheduled.?replaces.orValue(variables.unset))})
  - name: after
    expression: variables.times[0]
  - name: before
    expression: variables.times[1]
  # The status has the date of a user who has rescheduled the item.
  - name: oldDue
    expression: >-
      dyn(oldObject).?status.?rescheduledDueTime.optMap(t, timestamp(t)).orValue(variables.before.manifest)
  # The zone of an all-day item, as in deadline.CalendarOf. An unknown one fails the validation, which is then ignored.
  - name: dayZones
    expression: variables.specs.map(s, string(s.?timeZone.orValue(s.?renewal.?timeZone.orValue('UTC'))))
  # The day of an all-day item, such as 20270301, or 0 for any other item.
  - name: dayNumbers
    expression: >-
      (variables.creates ? [0] : [0, 1]).map(i,
      !variables.specs[i].?allDay.orValue(false) || !has(variables.specs[i].dueTime) ? 0 :
      variables.times[i].manifest.getFullYear(variables.dayZones[i]) * 10000 +
      (variables.times[i].manifest.getMonth(variables.dayZones[i]) + 1) * 100 +
      variables.times[i].manifest.getDate(variables.dayZones[i]))
  - name: resultingDay
    expression: >-
      [string(variables.dayNumbers[0])].map(n, n.substring(0, 4) + '-' + n.substring(4, 6) + '-' + n.substring(6))[0]
  - name: writtenDay
    expression: string(variables.spec.dueTime).substring(0, 10)
  # A manifest that adopts the date of a user who has rescheduled the item changes no day.
  - name: setsDay
    expression: >-
      variables.isItem && variables.dayNumbers[0] != 0 && (variables.creates ||
      (variables.after.manifest == variables.before.manifest ?
      variables.dayNumbers[0] != variables.dayNumbers[1] : variables.after.manifest != variables.oldDue))
  # Generated manifests are in UTC, whatever the day is there. The plugin and the board write 09:00 of the item's zone,
  # and schedules and sources any time. isGenerated in the plugin's validate command has the same rule.
  - name: hasGeneratedTime
    expression: >-
      dyn(request.options).?fieldManager.orValue('') == 'workitem-cli' ||
      (string(variables.spec.dueTime).matches('(Z|[+-]00:00)$') &&
      (dyn(object.metadata).?labels.orValue({}).exists(key, key in ['workitem.dev/schedule', 'workitem.dev/source']) ||
      (variables.after.manifest.getHours(variables.dayZones[0]) == 9 &&
      variables.after.manifest.getMinutes(variables.dayZones[0]) == 0)))
  # The zone's offset on the written day, in minutes. At 09:00 UTC, that day has not begun in the far west.
  - name: dayOffset
    expression: >-
      [timestamp(variables.writtenDay + 'T09:00:00Z')].map(t,
      (t.getHours(variables.dayZones[0]) - 9) * 60 + t.getMinutes(variables.dayZones[0]) -
      (t.getDate(variables.dayZones[0]) == t.getDate('UTC') ? 0 : 24 * 60))[0]
  # Adding 100 pads a number to two digits.
  - name: dayOffsetText
    expression: >-
      (variables.dayOffset < 0 ? '-' : '+') + [variables.dayOffset < 0 ? -variables.dayOffset : variables.dayOffset]
      .map(m, string(100 + m / 60).substring(1) + ':' + string(100 + m % 60).substring(1))[0]
  - name: scheduleSpecs
    expression: "variables.creates ? [dyn(object).spec] : [dyn(object).spec, dyn(oldObject).spec]"
  # The minute and hour fields of a schedule. Descriptors such as @monthly are due at midnight.
  - name: clockFields
    expression: >-
      variables.scheduleSpecs.map(s, s.?recurrence.?start.hasValue() ?
      string(s.recurrence.start).substring(14) + ' ' + string(s.recurrence.start).substring(11, 13) :
      string(s.?schedule.orValue(s.?recurrence.?cron.orValue(''))))
      .map(text, text == '@hourly' ? '0 *' : text.startsWith('@') ? '0 0' : text)
      .map(text, text.findAll('[^[:space:]]+', 2))
  # Due times in winter and in summer, if the schedule counts in UTC. A wildcard or a step stands for the whole day.
  - name: sampleDueTimes
    expression: >-
      variables.clockFields.map(fields, (fields[1].matches('[*?/]') ? ['0', '23'] : fields[1].findAll('[0-9]+'))
      .map(hour, duration(hour + 'h' + (fields[0].matches('^[0-9]') ? fields[0].find('[0-9]+') : '0') + 'm')))
      .map(times, times.map(t, timestamp('2030-01-15T00:00:00Z') + t) + times.map(t, timestamp('2030-07-15T00:00:00Z') + t))
  # The days of the month, other than the 15th, on which those times fall in a zone that only the template has.
  - name: shiftedDays
    expression: >-
      (variables.creates ? [0] : [0, 1]).map(i, variables.sampleDueTimes[i]
      .map(t, t.getDate(has(variables.scheduleSpecs[i].timeZone) ? 'UTC' : variables.dayZones[i])).filter(day, day != 15))
  # A renewed item ignores a change to a due time that is already completed, as in WorkItem.IsRescheduled.
  - name: keepsRenewal
    expression: >-
      variables.after.manifest <= variables.after.completed && variables.after.completed < variables.after.rescheduled
  - name: moves
    expression: >-
      variables.isItem && !variables.creates && has(variables.spec.dueTime) && !variables.keepsRenewal &&
      variables.after.manifest != variables.before.manifest && variables.after.manifest != variables.oldDue
  # A completion of an earlier due time leaves the item active, as in WorkItem.Wanted. So does an action that has lapsed.
  - name: hasLaterDeadline
    expression: >-
      variables.spec.?completion.?dueTime.hasValue() &&
      (variables.after.completed < variables.after.manifest || variables.keepsRenewal)
  - name: isFinished
    expression: >-
      variables.isItem &&
      !dyn(object).?status.?movedActions.orValue([]).exists(a, a.type == variables.spec.state && a.state == 'Lapsed') &&
      (variables.spec.state == 'Cancelled' || (variables.spec.state == 'Completed' && !variables.hasLaterDeadline))
  # A completion names an instant, so any later one is the next deadline.
  - name: leavesCompletedTime
    expression: >-
      variables.moves && variables.spec.state == 'Completed' && variables.hasLaterDeadline &&
      variables.before.manifest <= variables.after.completed && variables.after.manifest < variables.after.completed + duration('25h')
  # The typed day also counts, because a corrected offset can change the day in the zone.
  - name: hasCompletedDay
    expression: >-
      variables.spec.?allDay.orValue(false) &&
      (string(variables.oldSpec.?dueTime.orValue('')).startsWith(string(variables.spec.dueTime).substring(0, 10)) ||
      variables.after.manifest.getDate(variables.dayZones[0]) == variables.after.completed.getDate(variables.dayZones[0]))
  - name: changesCompletedTime
    expression: >-
      variables.isItem && !variables.creates && variables.spec.?completion.?dueTime.hasValue() &&
      variables.after.completed != variables.before.completed
  # As in WorkItem.IsRescheduled. oldDue would name the former date until the operator has seen a renewal.
  - name: wasRescheduled
    expression: >-
      has(variables.oldSpec.rescheduled) &&
      ((has(variables.oldSpec.dueTime) &&
      variables.before.manifest <= variables.before.completed && variables.before.completed < variables.before.rescheduled) ||
      (variables.before.replaced == variables.before.manifest &&
      dyn(oldObject).?status.?overriddenReschedule != variables.oldSpec.?rescheduled))
  # It is empty for an item without a date.
  - name: dueTimeToComplete
    expression: >-
      string(variables.wasRescheduled ? variables.oldSpec.rescheduled.dueTime : variables.oldSpec.?dueTime.orValue(''))
  # The history has the former dates. The last of them is only in observed until the operator has seen the move.
  - name: recordedDueTimes
    expression: >-
      ([dyn(oldObject).?status.?history.?observed.?dueTime] +
      dyn(oldObject).?status.?history.?actions.orValue([]).filter(a, a.type == 'Rescheduled').map(a, a.?dueTime))
      .filter(t, t.hasValue()).map(t, timestamp(t.value()))
  - name: completesKnownTime
    expression: >-
      variables.times.exists(t, variables.after.completed in [t.manifest, t.rescheduled, t.replaced]) ||
      variables.after.completed in variables.recordedDueTimes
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
  - expression: "!variables.setsDay || variables.resultingDay == variables.writtenDay || variables.hasGeneratedTime"
    message: dueTime is on another day in the item's time zone; set spec.timeZone, and write dueTime with its offset
    messageExpression: >-
      object.metadata.name + ' is due on ' + variables.resultingDay + ' in ' + variables.dayZones[0] +
      '; to keep ' + variables.writtenDay + (variables.dayZones[0] == 'UTC' ?
      ', set spec.timeZone to the zone of the offset in spec.dueTime' :
      ', set spec.dueTime to ' + variables.writtenDay + 'T09:00:00' + variables.dayOffsetText)
  # A source needs no such warning, because it ignores a template's zone that would change the day.
  - expression: >-
      request.resource.resource != 'workitemschedules' || variables.shiftedDays[0].size() == 0 ||
      (!variables.creates && variables.shiftedDays[0] == variables.shiftedDays[1])
    message: due times are calculated in UTC, and fall on another day in the template's time zone; set spec.timeZone
    messageExpression: >-
      object.metadata.name + ' calculates due times in UTC, so items can be due on the day ' +
      (variables.shiftedDays[0][0] < 15 ? 'before' : 'after') + ' in ' + variables.dayZones[0] +
      '; set spec.timeZone to ' + variables.dayZones[0]
  - expression: "!(variables.leavesCompletedTime && variables.hasCompletedDay)"
    message: the item is completed for that day, so this later hour reopens it; set spec.completion.dueTime to the same time
    messageExpression: >-
      object.metadata.name + ' is completed for ' + string(variables.spec.completion.dueTime) +
      ', so this later hour reopens it and drops any renewal; to keep it completed, set spec.completion.dueTime to ' +
      string(variables.spec.dueTime)
  - expression: >-
      !variables.changesCompletedTime || variables.dueTimeToComplete == '' ||
      variables.completesKnownTime || variables.recordsEarlierWork
    message: the item has no record of the due time in spec.completion.dueTime; set it to the due time that you completed
    messageExpression: >-
      object.metadata.name + ' has no record of the due time ' + string(variables.spec.completion.dueTime) +
      '; to complete the work that is due at ' + variables.dueTimeToComplete + ', set spec.completion.dueTime to that time'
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
