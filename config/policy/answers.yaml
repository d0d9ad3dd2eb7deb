# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Restricts users who can patch but not update a WorkItem to completing, cancelling, reopening, snoozing,
# acknowledging, renewing and rescheduling it. RBAC alone cannot restrict individual fields. The board can also
# reassign, after it has checked that its user is an editor.
#
# With the role in config/board-editing, the board can create items with the label workitem.dev/board, and edit those.
# Its creations are checked here and not in a policy of their own, so that one list of exemptKeys covers them too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-answers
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
      - workitems
  matchConditions:
  - name: is-update-or-board
    expression: >-
      request.operation == 'UPDATE' ||
      (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
  - name: lacks-update-permission
    expression: >-
      !authorizer.group('workitem.dev').resource('workitems').namespace(request.namespace).name(request.name).check('update').allowed()
  variables:
  # The keys of labels and annotations that mutating policies set. Validation runs after mutation, and cannot distinguish
  # their changes from the user's. Overlays patch this variable by its index, so it must remain the first.
  - name: exemptKeys
    expression: "[]"
  - name: ignoredKeys
    expression: variables.exemptKeys.filter(key, !key.startsWith('workitem.dev/'))
  - name: board
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
  - name: creates
    expression: request.operation == 'CREATE'
  # A creation is checked as a change to an empty, active item.
  - name: old
    expression: >-
      variables.creates ? dyn({'metadata': dyn({}), 'spec': dyn({'state': 'Active'})}) : dyn(oldObject)
  # Whether the item belongs to the board before and after the request. The label alone does not decide that, because not
  # every tool removes it when it takes an item over. boarditem.FindOrigin has the same rule.
  - name: fromBoard
    expression: >-
      [variables.old.metadata, dyn(object.metadata)].map(m,
      m.?labels[?'workitem.dev/board'].orValue('') == 'true' &&
      !['workitem.dev/import', 'workitem.dev/schedule', 'workitem.dev/source'].exists(key, key in m.labels) &&
      !['kubectl.kubernetes.io/last-applied-configuration', 'meta.helm.sh/release-name', 'argocd.argoproj.io/tracking-id']
      .exists(key, key in m.?annotations.orValue({})) &&
      !m.?managedFields.orValue([]).exists(f, f.operation == 'Apply' && f.?fieldsV1[?'f:spec'][?'f:title'].hasValue()))
  - name: wasFromBoard
    expression: variables.fromBoard[0]
  - name: isFromBoard
    expression: variables.fromBoard[1]
  - name: edits
    expression: >-
      variables.board && variables.wasFromBoard &&
      authorizer.group('workitem.dev').resource('workitems').namespace(request.namespace).check('create').allowed()
  - name: formFields
    expression: "['assignee', 'description', 'links', 'priority', 'renewal', 'title']"
  - name: answers
    expression: >-
      ['acknowledgement', 'completion', 'lastAction', 'recentActions', 'rescheduled', 'snoozedUntil', 'state'] +
      (variables.board ? ['assignee'] : [])
  # The previous release's board writes a day as dueTime with allDay.
  - name: allowedFields
    expression: >-
      variables.creates ?
      variables.formFields +
      ['allDay', 'className', 'dueDate', 'dueTime', 'escalations', 'notify', 'reminders', 'repeatEvery', 'timeZone'] :
      variables.answers + (variables.edits ? variables.formFields : [])
  - name: allowedLabels
    expression: "variables.ignoredKeys + (variables.creates ? ['workitem.dev/board'] : [])"
  - name: allowedAnnotations
    expression: >-
      variables.ignoredKeys + (variables.creates ? ['workitem.dev/added-by'] : []) +
      (variables.edits ? ['workitem.dev/edited-by', 'workitem.dev/edit-time'] : [])
  - name: spec
    expression: dyn(object.spec)
  - name: oldSpec
    expression: variables.old.spec
  - name: labels
    expression: object.metadata.?labels.orValue({})
  - name: oldLabels
    expression: variables.old.metadata.?labels.orValue({})
  - name: changedLabels
    expression: >-
      variables.labels.filter(key, !(key in variables.oldLabels)) +
      variables.oldLabels.filter(key, variables.labels[?key] != variables.oldLabels[?key])
  - name: annotations
    expression: object.metadata.?annotations.orValue({})
  - name: oldAnnotations
    expression: variables.old.metadata.?annotations.orValue({})
  - name: changedAnnotations
    expression: >-
      variables.annotations.filter(key, !(key in variables.oldAnnotations)) +
      variables.oldAnnotations.filter(key, variables.annotations[?key] != variables.oldAnnotations[?key])
  - name: deniedChanges
    expression: >-
      variables.changedLabels.filter(key, !(key in variables.allowedLabels)).map(key, 'the label ' + key) +
      variables.changedAnnotations.filter(key, !(key in variables.allowedAnnotations)).map(key, 'the annotation ' + key)
  - name: changesOnlyAllowedFields
    expression: >-
      variables.spec.all(field, field in variables.allowedFields ||
      (field in variables.oldSpec && variables.spec[field] == variables.oldSpec[field])) &&
      variables.oldSpec.all(field, field in variables.allowedFields || field in variables.spec)
  - name: records
    expression: variables.spec.?recentActions.orValue([])
  - name: oldRecords
    expression: variables.oldSpec.?recentActions.orValue([])
  - name: observedNumber
    expression: variables.old.?status.?history.?observed.?actionNumber.orValue(0)
  validations:
  - expression: >-
      !variables.creates ||
      (variables.changesOnlyAllowedFields && variables.isFromBoard && 'workitem.dev/added-by' in variables.annotations)
    message: >-
      the board can only create an active WorkItem with the fields of its form, notification settings, the label
      workitem.dev/board=true and the annotation workitem.dev/added-by
  # Erasing the managed fields would otherwise take an item back from Git.
  - expression: variables.creates || variables.wasFromBoard || !variables.isFromBoard
    message: making this WorkItem editable on the board requires the workitem-editor role
  - expression: variables.creates || variables.changesOnlyAllowedFields
    message: >-
      you can only change state, completion, acknowledgement, snoozedUntil, rescheduled, lastAction and recentActions on this
      WorkItem; changing other fields requires the workitem-editor role
  # The schema keeps the numbers in order. A jump would look like lost actions, or leave no number for the next one.
  - expression: >-
      variables.records.all(r, r in variables.oldRecords || (variables.oldRecords.all(old, old.number < r.number) &&
      (variables.records.exists(previous, previous.number + 1 == r.number) || variables.observedNumber + 1 == r.number))) &&
      variables.oldRecords.all(old, old in variables.records ||
      (variables.records.size() == 16 && old.number < variables.records[0].number))
    message: >-
      you can only append to spec.recentActions, and drop the oldest records from a full list; other changes require the
      workitem-editor role
  - expression: >-
      variables.creates || object.spec.?rescheduled == oldObject.spec.?rescheduled || !has(object.spec.rescheduled) ||
      !['workitem.dev/schedule', 'workitem.dev/source'].exists(label, label in object.metadata.?labels.orValue({}))
    message: this WorkItem gets its due time from its schedule or source; snooze it instead
  # The answer page and the board recognize this denial by the word exemptKeys.
  - expression: variables.deniedChanges.size() == 0
    message: changing labels or annotations that are not in this policy's exemptKeys requires the workitem-editor role
    messageExpression: >-
      (variables.creates ? 'the new item has ' : 'the update changes ') +
      variables.deniedChanges.join(', ') + '. If you did not request that, a mutating admission ' +
      'policy or webhook did: ask an administrator to add its keys to exemptKeys in this policy (Helm: policies.exemptKeys). ' +
      'Changing other keys, or any that start with workitem.dev/, requires the workitem-editor role'
  - expression: >-
      object.metadata.?ownerReferences.orValue([]) == variables.old.metadata.?ownerReferences.orValue([]) &&
      object.metadata.?finalizers.orValue([]) == variables.old.metadata.?finalizers.orValue([])
    message: >-
      changing the owner references or finalizers of this WorkItem requires the workitem-editor role; if a mutating admission
      policy or webhook changes them, ask an administrator to exclude WorkItems from it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-answers
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-answers
  validationActions:
  - Deny
---
# completion.by, acknowledgement.by, lastAction.by and the by of each new record in recentActions must match the
# authenticated user. Only updates are checked, because a restored backup contains the names of other users.
#
# The answer page sets by to "link:" followed by the provider that sent the link. It can acknowledge, snooze, complete
# and renew items, and undo what a link did. It is identified like the operator in leases.yaml.
#
# The board sets by to the name of its signed-in user, as it does the annotations that record who added or edited an
# item. Its creations are therefore checked too. userPrefix must equal its flag --oidc-prefix.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-completions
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
      - workitems
  matchConditions:
  - name: is-update-or-board
    expression: >-
      request.operation == 'UPDATE' ||
      (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
  variables:
  - name: page
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-answers[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
  - name: board
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
  - name: userPrefix
    expression: '"oidc:"'
  - name: completed
    expression: request.operation == 'UPDATE' && object.spec.?completion != oldObject.spec.?completion
  - name: acknowledged
    expression: request.operation == 'UPDATE' && object.spec.?acknowledgement != oldObject.spec.?acknowledgement
  - name: attributed
    expression: request.operation == 'UPDATE' && object.spec.?lastAction != oldObject.spec.?lastAction
  - name: rescheduled
    expression: request.operation == 'UPDATE' && object.spec.?rescheduled != oldObject.spec.?rescheduled
  - name: newRecords
    expression: >-
      dyn(object.spec).?recentActions.orValue([])
      .filter(r, request.operation == 'UPDATE' && !(r in dyn(oldObject.spec).?recentActions.orValue([])))
  - name: action
    expression: "variables.attributed ? object.spec.?lastAction.?type.orValue('') : ''"
  - name: zone
    expression: >-
      object.spec.?timeZone.or(object.spec.?renewal.?timeZone).orValue(!has(object.spec.dueDate) ? 'UTC' :
      dyn(oldObject).?status.?inherited.?timeZone.orValue('UTC'))
  # The instants that each record names in dueTime and dueDate. A day is 09:00 in the item's zone. The first step moves 09:00 UTC
  # there, which can be on the day before, and the second corrects a change of daylight saving time in between.
  - name: times
    expression: >-
      [dyn(oldObject.spec), dyn(oldObject.spec).?rescheduled.orValue({}), dyn(oldObject.spec).?completion.orValue({}),
      dyn(object.spec).?rescheduled.orValue(object.spec), dyn(object.spec).?completion.orValue({})]
      .map(r, (has(r.dueTime) ? [timestamp(r.dueTime)] : []) + (!has(r.dueDate) ? [] :
      [timestamp(r.dueDate.substring(0, 10) + 'T09:00:00Z')]
      .map(t, t + duration(string((t.getDate(variables.zone) == t.getDate('UTC') ? 9 : 33) * 60 -
      t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + 'm'))
      .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + 'm'))))
  # Only the status has a renewed day that has moved to another time zone, as in deadline.formerZone.
  - name: oldDueTimes
    expression: >-
      variables.times[0] + variables.times[1] + [dyn(oldObject).?status.orValue({})]
      .filter(s, has(s.rescheduledDueTime) && s.?observedGeneration.orValue(0) == oldObject.metadata.generation)
      .map(s, timestamp(s.rescheduledDueTime))
  - name: oldCompleted
    expression: variables.times[2]
  - name: newDue
    expression: variables.times[3][0]
  - name: newCompleted
    expression: variables.times[4]
  # The status is stale if a user has just completed the current due time.
  - name: hasCompletionLapsed
    expression: >-
      oldObject.?status.?movedActions.orValue([]).exists(a, a.type == 'Completed' && a.state == 'Lapsed') &&
      !variables.oldCompleted.exists(t, t in variables.oldDueTimes)
  - name: completes
    expression: >-
      variables.completed && object.spec.?completion.?by.orValue('').startsWith('link:') &&
      (oldObject.spec.?state.orValue('') != 'Completed' || variables.hasCompletionLapsed ||
      (oldObject.?status.?observedGeneration.orValue(0) != oldObject.metadata.generation ||
      oldObject.?status.?phase.orValue('') != 'Completed') && variables.oldCompleted.size() > 0 &&
      variables.oldDueTimes.exists(t, variables.oldCompleted.all(completed, t > completed)))
  - name: renews
    expression: >-
      variables.completes && object.spec.state == 'Completed' && variables.newCompleted.size() > 0 &&
      variables.newCompleted.all(t, t in variables.oldDueTimes && (!has(object.spec.rescheduled) || variables.newDue >= t))
  # The manifest of an all-day item may have got a later hour of the completed day.
  - name: returnsToCompleted
    expression: >-
      variables.oldCompleted.exists(t, t == variables.newDue ||
      ((has(object.spec.dueDate) || object.spec.?allDay.orValue(false)) && !has(object.spec.rescheduled) &&
      t < variables.newDue && variables.newDue < t + duration('25h') &&
      t.getDate(variables.zone) == variables.newDue.getDate(variables.zone)))
  - name: completion
    expression: dyn(object.spec).?completion.orValue({})
  - name: history
    expression: dyn(oldObject).?status.?history.orValue({})
  # An undo brings back the completion of the renewal before, which may be another user's. It must be on record, and must not
  # complete the current due time. If the item's zone has changed since, the record has the same day in its own zone.
  - name: restoresCompletion
    expression: >-
      variables.completed && object.spec.state == 'Active' && has(object.spec.rescheduled) && has(variables.completion.time) &&
      variables.newRecords.exists(r, r.type == 'Reopened') && variables.newCompleted.all(t, t < variables.newDue) &&
      [dyn(oldObject.spec).?recentActions.orValue([]), variables.history.?actions.orValue([]),
      variables.history.?deadlines.?ended.orValue([])].exists(records, records.exists(r,
      (has(r.type) ? r.type : r.?outcome.orValue('')).startsWith('Completed') &&
      (has(r.type) ? r.?time : r.?outcomeTime) == variables.completion.?time &&
      r.?by.orValue('') == variables.completion.?by.orValue('') && r.?note.orValue('') == variables.completion.?note.orValue('') &&
      r.?linkUser == variables.completion.?linkUser && has(r.dueTime) &&
      (variables.newCompleted == [timestamp(r.dueTime)] ||
      (has(r.timeZone) && has(variables.completion.dueDate) && !has(variables.completion.dueTime) &&
      variables.newCompleted.all(t, t.getFullYear(variables.zone) == timestamp(r.dueTime).getFullYear(r.timeZone) &&
      t.getDayOfYear(variables.zone) == timestamp(r.dueTime).getDayOfYear(r.timeZone))))))
  - name: undoesCompletion
    expression: >-
      variables.action == 'Reopened' && oldObject.spec.?completion.?by.orValue('').startsWith('link:') &&
      oldObject.spec.state == 'Completed' && object.spec.state == 'Active' &&
      (!has(object.spec.completion) || variables.restoresCompletion) && (!variables.rescheduled || variables.returnsToCompleted)
  - name: undoesSnooze
    expression: >-
      variables.action == 'Reopened' && oldObject.spec.?lastAction.?by.orValue('').startsWith('link:') &&
      has(oldObject.spec.snoozedUntil) && (!has(object.spec.snoozedUntil) ||
      timestamp(object.spec.snoozedUntil) < timestamp(oldObject.spec.snoozedUntil))
  validations:
  - expression: >-
      !variables.completed || variables.page ||
      (variables.board && object.spec.?completion.?by.orValue('').startsWith(variables.userPrefix)) ||
      object.spec.?completion.?by.orValue(request.userInfo.username) == request.userInfo.username ||
      variables.restoresCompletion
    message: spec.completion.by must be your own user name
    messageExpression: >-
      "spec.completion.by must be your own user name, " + request.userInfo.username
  - expression: >-
      !variables.acknowledged || variables.page ||
      (variables.board && object.spec.?acknowledgement.?by.orValue('').startsWith(variables.userPrefix)) ||
      object.spec.?acknowledgement.?by.orValue(request.userInfo.username) == request.userInfo.username
    message: spec.acknowledgement.by must be your own user name
    messageExpression: >-
      "spec.acknowledgement.by must be your own user name, " + request.userInfo.username
  - expression: >-
      !variables.attributed || variables.page ||
      (variables.board && object.spec.?lastAction.?by.orValue('').startsWith(variables.userPrefix)) ||
      object.spec.?lastAction.?by.orValue(request.userInfo.username) == request.userInfo.username
    message: spec.lastAction.by must be your own user name
    messageExpression: >-
      "spec.lastAction.by must be your own user name, " + request.userInfo.username
  - expression: >-
      variables.page || variables.newRecords.all(r,
      (variables.board && r.?by.orValue('').startsWith(variables.userPrefix)) ||
      r.?by.orValue(request.userInfo.username) == request.userInfo.username)
    message: each new record in spec.recentActions must have your own user name
    messageExpression: >-
      "each new record in spec.recentActions must have your own user name, " + request.userInfo.username
  - expression: >-
      !variables.page || (variables.newRecords.size() <= 1 && variables.newRecords.all(r,
      r.?by.orValue('').startsWith('link:') && r.type in ['Acknowledged', 'Completed', 'Snoozed', 'Reopened']))
    message: the answer page can only add one record of its own actions to spec.recentActions; the by field must start with link
  - expression: >-
      !variables.board || ['workitem.dev/added-by', 'workitem.dev/edited-by'].all(key,
      object.metadata.?annotations[?key].orValue('').startsWith(variables.userPrefix) ||
      object.metadata.?annotations[?key].orValue('') ==
      (request.operation == 'UPDATE' ? oldObject.metadata.?annotations[?key].orValue('') : ''))
    message: the board can only record user names that start with this policy's userPrefix
  - expression: >-
      !variables.page ||
      ((!variables.completed || variables.completes || variables.undoesCompletion) &&
      (!variables.rescheduled || variables.renews || variables.undoesCompletion) &&
      (!variables.acknowledged || object.spec.?acknowledgement.?by.orValue('').startsWith('link:')) &&
      (!variables.attributed || (object.spec.?lastAction.?by.orValue('').startsWith('link:') &&
      (variables.action == 'Snoozed' || variables.undoesSnooze || variables.undoesCompletion))) &&
      (object.spec.?state == oldObject.spec.?state || variables.undoesCompletion ||
      (object.spec.?state.orValue('') == 'Completed' && variables.completed)))
    message: >-
      the answer page can only acknowledge, complete and snooze a WorkItem, renew it, and undo the action of a link; the by
      field must start with link:
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-completions
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-completions
  validationActions:
  - Deny
---
# Flux takes ownership of fields whose field manager starts with "kubectl", and removes those that are not in the
# manifest. This policy only warns, because the change persists on items that Flux does not manage.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-kubectl-answers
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
      - UPDATE
      resources:
      - workitems
  matchConditions:
  - name: kubectl-edits
    expression: >-
      dyn(request.options).?fieldManager.orValue('').startsWith('kubectl') &&
      !(dyn(request.options).?fieldManager.orValue('') in ['kubectl-client-side-apply', 'kubectl-last-applied'])
  validations:
  - expression: >-
      object.spec.?state == oldObject.spec.?state &&
      object.spec.?snoozedUntil == oldObject.spec.?snoozedUntil &&
      object.spec.?rescheduled == oldObject.spec.?rescheduled &&
      object.spec.?completion == oldObject.spec.?completion &&
      object.spec.?acknowledgement == oldObject.spec.?acknowledgement
    message: >-
      if Flux manages this WorkItem, it will revert this change; use kubectl workitem, or add --field-manager=workitem-cli
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-kubectl-answers
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-kubectl-answers
  validationActions:
  - Warn
