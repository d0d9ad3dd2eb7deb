# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Denies settings that would silently skip a deadline or its reminder. It checks only what a request changes, so stored objects
# keep their meaning. As rules of the CRDs, they would also reject backups, and the items of stored templates.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-ambiguities
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  failurePolicy: Fail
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
      - workitemclasses
      - workitems
      - workitemschedules
      - workitemsources
  matchConditions:
  - name: is-not-operator
    expression: >-
      !request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$')
  # A restore, the board and "schedule run-now" copy the settings of stored objects.
  - name: is-not-copy
    expression: >-
      request.operation != 'CREATE' || !dyn(object.metadata).?labels.orValue({})
      .exists(key, key in ['velero.io/restore-name', 'workitem.dev/board', 'workitem.dev/schedule'])
  variables:
  # CEL has no functions, so a list holds a value after the request, and then the value before it.
  - name: specs
    expression: >-
      [dyn(object).?spec.orValue({}), request.operation == 'CREATE' ? dyn({}) : dyn(oldObject).?spec.orValue({})]
  - name: isClass
    expression: request.resource.resource == 'workitemclasses'
  # The reminders of whole days that are probably meant as months. lifecycle.CheckReminderUnits has the same list.
  - name: minutes
    expression: >-
      variables.specs.map(s, variables.isClass || request.resource.resource == 'workitems' ? s : s.?template.?spec.orValue({}))
      .map(s, !variables.isClass && !has(s.dueDate) && !s.?allDay.orValue(false) ? [] :
      s.?reminders.orValue([]).map(r, string(r.before))
      .filter(b, b.matches('^([1-46-9]|11|12|13|18|24|36)m$')))
  - name: newMinutes
    expression: variables.minutes[0].filter(b, !(b in variables.minutes[1]))
  - name: skipped
    expression: >-
      variables.specs.map(s, s.?recurrence.?onExcluded.hasValue() ? [] : s.?recurrence.?exclude.orValue([]))
  validations:
  - expression: variables.newMinutes.size() == 0
    message: a reminder of an all-day item is in minutes, not months; write 3mo for months, or 0h3m to confirm minutes
    messageExpression: >-
      'the reminder ' + variables.newMinutes[0] + (variables.isClass ? ' of a class' : ' of an all-day item') +
      ' is in minutes, not months; write ' +
      variables.newMinutes[0] + 'o for months, or 0h' + variables.newMinutes[0] + ' to confirm minutes'
  - expression: variables.skipped[0].all(day, day in variables.skipped[1])
    message: >-
      spec.recurrence.exclude needs spec.recurrence.onExcluded; set it to Skip to drop a deadline on an excluded day, or to
      NextWorkingDay or PreviousWorkingDay to move it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-ambiguities
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-ambiguities
  validationActions:
  - Deny
