apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-ambiguities
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')'
    name: is-not-operator
  - expression: request.operation != 'CREATE' || !dyn(object.metadata).?labels.orValue({})
      .exists(key, key in ['velero.io/restore-name', 'workitem.dev/board', 'workitem.dev/schedule'])
    name: is-not-copy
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
  validations:
  - expression: variables.newMinutes.size() == 0
    message: a reminder of an all-day item is in minutes, not months; write 3mo for
      months, or 0h3m to confirm minutes
    messageExpression: '''the reminder '' + variables.newMinutes[0] + (variables.isClass
      ? '' of a class'' : '' of an all-day item'') + '' is in minutes, not months;
      write '' + variables.newMinutes[0] + ''o for months, or 0h'' + variables.newMinutes[0]
      + '' to confirm minutes'''
  - expression: variables.skipped[0].all(day, day in variables.skipped[1])
    message: spec.recurrence.exclude needs spec.recurrence.onExcluded; set it to Skip
      to drop a deadline on an excluded day, or to NextWorkingDay or PreviousWorkingDay
      to move it
  variables:
  - expression: '[dyn(object).?spec.orValue({}), request.operation == ''CREATE'' ?
      dyn({}) : dyn(oldObject).?spec.orValue({})]'
    name: specs
  - expression: request.resource.resource == 'workitemclasses'
    name: isClass
  - expression: 'variables.specs.map(s, variables.isClass || request.resource.resource
      == ''workitems'' ? s : s.?template.?spec.orValue({})) .map(s, !variables.isClass
      && !has(s.dueDate) && !s.?allDay.orValue(false) ? [] : s.?reminders.orValue([]).map(r,
      string(r.before)) .filter(b, b.matches(''^([1-46-9]|11|12|13|18|24|36)m$'')))'
    name: minutes
  - expression: variables.minutes[0].filter(b, !(b in variables.minutes[1]))
    name: newMinutes
  - expression: 'variables.specs.map(s, s.?recurrence.?onExcluded.hasValue() ? []
      : s.?recurrence.?exclude.orValue([]))'
    name: skipped
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-answers
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation == 'UPDATE' || (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
    name: is-update-or-board
  - expression: '!authorizer.group(''workitem.dev'').resource(''workitems'').namespace(request.namespace).name(request.name).check(''update'').allowed()'
    name: lacks-update-permission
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
  validations:
  - expression: '!variables.creates || (variables.changesOnlyAllowedFields && variables.isFromBoard
      && ''workitem.dev/added-by'' in variables.annotations)'
    message: the board can only create an active WorkItem with the fields of its form,
      notification settings, the label workitem.dev/board=true and the annotation
      workitem.dev/added-by
  - expression: variables.creates || variables.wasFromBoard || !variables.isFromBoard
    message: making this WorkItem editable on the board requires the workitem-editor
      role
  - expression: variables.creates || variables.changesOnlyAllowedFields
    message: you can only change state, completion, acknowledgement, snoozedUntil,
      rescheduled, lastAction and recentActions on this WorkItem; changing other fields
      requires the workitem-editor role
  - expression: variables.records.all(r, r in variables.oldRecords || (variables.oldRecords.all(old,
      old.number < r.number) && (variables.records.exists(previous, previous.number
      + 1 == r.number) || variables.observedNumber + 1 == r.number))) && variables.oldRecords.all(old,
      old in variables.records || (variables.records.size() == 16 && old.number <
      variables.records[0].number))
    message: you can only append to spec.recentActions, and drop the oldest records
      from a full list; other changes require the workitem-editor role
  - expression: variables.creates || object.spec.?rescheduled == oldObject.spec.?rescheduled
      || !has(object.spec.rescheduled) || !['workitem.dev/schedule', 'workitem.dev/source'].exists(label,
      label in object.metadata.?labels.orValue({}))
    message: this WorkItem gets its due time from its schedule or source; snooze it
      instead
  - expression: variables.deniedChanges.size() == 0
    message: changing labels or annotations that are not in this policy's exemptKeys
      requires the workitem-editor role
    messageExpression: '(variables.creates ? ''the new item has '' : ''the update
      changes '') + variables.deniedChanges.join('', '') + ''. If you did not request
      that, a mutating admission '' + ''policy or webhook did: ask an administrator
      to add its keys to exemptKeys in this policy (Helm: policies.exemptKeys). ''
      + ''Changing other keys, or any that start with workitem.dev/, requires the
      workitem-editor role'''
  - expression: object.metadata.?ownerReferences.orValue([]) == variables.old.metadata.?ownerReferences.orValue([])
      && object.metadata.?finalizers.orValue([]) == variables.old.metadata.?finalizers.orValue([])
    message: changing the owner references or finalizers of this WorkItem requires
      the workitem-editor role; if a mutating admission policy or webhook changes
      them, ask an administrator to exclude WorkItems from it
  variables:
  - expression: '[]'
    name: exemptKeys
  - expression: variables.exemptKeys.filter(key, !key.startsWith('workitem.dev/'))
    name: ignoredKeys
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: board
  - expression: request.operation == 'CREATE'
    name: creates
  - expression: 'variables.creates ? dyn({''metadata'': dyn({}), ''spec'': dyn({''state'':
      ''Active''})}) : dyn(oldObject)'
    name: old
  - expression: '[variables.old.metadata, dyn(object.metadata)].map(m, m.?labels[?''workitem.dev/board''].orValue('''')
      == ''true'' && ![''workitem.dev/import'', ''workitem.dev/schedule'', ''workitem.dev/source''].exists(key,
      key in m.labels) && ![''kubectl.kubernetes.io/last-applied-configuration'',
      ''meta.helm.sh/release-name'', ''argocd.argoproj.io/tracking-id''] .exists(key,
      key in m.?annotations.orValue({})) && !m.?managedFields.orValue([]).exists(f,
      f.operation == ''Apply'' && f.?fieldsV1[?''f:spec''][?''f:title''].hasValue()))'
    name: fromBoard
  - expression: variables.fromBoard[0]
    name: wasFromBoard
  - expression: variables.fromBoard[1]
    name: isFromBoard
  - expression: variables.board && variables.wasFromBoard && authorizer.group('workitem.dev').resource('workitems').namespace(request.namespace).check('create').allowed()
    name: edits
  - expression: '[''assignee'', ''description'', ''links'', ''priority'', ''renewal'',
      ''title'']'
    name: formFields
  - expression: '[''acknowledgement'', ''completion'', ''lastAction'', ''recentActions'',
      ''rescheduled'', ''snoozedUntil'', ''state''] + (variables.board ? [''assignee'']
      : [])'
    name: answers
  - expression: 'variables.creates ? variables.formFields + [''allDay'', ''className'',
      ''dueDate'', ''dueTime'', ''escalations'', ''notify'', ''reminders'', ''repeatEvery'',
      ''timeZone''] : variables.answers + (variables.edits ? variables.formFields
      : [])'
    name: allowedFields
  - expression: 'variables.ignoredKeys + (variables.creates ? [''workitem.dev/board'']
      : [])'
    name: allowedLabels
  - expression: 'variables.ignoredKeys + (variables.creates ? [''workitem.dev/added-by'']
      : []) + (variables.edits ? [''workitem.dev/edited-by'', ''workitem.dev/edit-time'']
      : [])'
    name: allowedAnnotations
  - expression: dyn(object.spec)
    name: spec
  - expression: variables.old.spec
    name: oldSpec
  - expression: object.metadata.?labels.orValue({})
    name: labels
  - expression: variables.old.metadata.?labels.orValue({})
    name: oldLabels
  - expression: variables.labels.filter(key, !(key in variables.oldLabels)) + variables.oldLabels.filter(key,
      variables.labels[?key] != variables.oldLabels[?key])
    name: changedLabels
  - expression: object.metadata.?annotations.orValue({})
    name: annotations
  - expression: variables.old.metadata.?annotations.orValue({})
    name: oldAnnotations
  - expression: variables.annotations.filter(key, !(key in variables.oldAnnotations))
      + variables.oldAnnotations.filter(key, variables.annotations[?key] != variables.oldAnnotations[?key])
    name: changedAnnotations
  - expression: variables.changedLabels.filter(key, !(key in variables.allowedLabels)).map(key,
      'the label ' + key) + variables.changedAnnotations.filter(key, !(key in variables.allowedAnnotations)).map(key,
      'the annotation ' + key)
    name: deniedChanges
  - expression: variables.spec.all(field, field in variables.allowedFields || (field
      in variables.oldSpec && variables.spec[field] == variables.oldSpec[field]))
      && variables.oldSpec.all(field, field in variables.allowedFields || field in
      variables.spec)
    name: changesOnlyAllowedFields
  - expression: variables.spec.?recentActions.orValue([])
    name: records
  - expression: variables.oldSpec.?recentActions.orValue([])
    name: oldRecords
  - expression: variables.old.?status.?history.?observed.?actionNumber.orValue(0)
    name: observedNumber
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-completions
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation == 'UPDATE' || (request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed()))
    name: is-update-or-board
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
  validations:
  - expression: '!variables.completed || variables.page || (variables.board && object.spec.?completion.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?completion.?by.orValue(request.userInfo.username) == request.userInfo.username
      || variables.restoresCompletion'
    message: spec.completion.by must be your own user name
    messageExpression: '"spec.completion.by must be your own user name, " + request.userInfo.username'
  - expression: '!variables.acknowledged || variables.page || (variables.board &&
      object.spec.?acknowledgement.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?acknowledgement.?by.orValue(request.userInfo.username) == request.userInfo.username'
    message: spec.acknowledgement.by must be your own user name
    messageExpression: '"spec.acknowledgement.by must be your own user name, " + request.userInfo.username'
  - expression: '!variables.attributed || variables.page || (variables.board && object.spec.?lastAction.?by.orValue('''').startsWith(variables.userPrefix))
      || object.spec.?lastAction.?by.orValue(request.userInfo.username) == request.userInfo.username'
    message: spec.lastAction.by must be your own user name
    messageExpression: '"spec.lastAction.by must be your own user name, " + request.userInfo.username'
  - expression: variables.page || variables.newRecords.all(r, (variables.board &&
      r.?by.orValue('').startsWith(variables.userPrefix)) || r.?by.orValue(request.userInfo.username)
      == request.userInfo.username)
    message: each new record in spec.recentActions must have your own user name
    messageExpression: '"each new record in spec.recentActions must have your own
      user name, " + request.userInfo.username'
  - expression: '!variables.page || (variables.newRecords.size() <= 1 && variables.newRecords.all(r,
      r.?by.orValue('''').startsWith(''link:'') && r.type in [''Acknowledged'', ''Completed'',
      ''Snoozed'', ''Reopened'']))'
    message: the answer page can only add one record of its own actions to spec.recentActions;
      the by field must start with link
  - expression: '!variables.board || [''workitem.dev/added-by'', ''workitem.dev/edited-by''].all(key,
      object.metadata.?annotations[?key].orValue('''').startsWith(variables.userPrefix)
      || object.metadata.?annotations[?key].orValue('''') == (request.operation ==
      ''UPDATE'' ? oldObject.metadata.?annotations[?key].orValue('''') : ''''))'
    message: the board can only record user names that start with this policy's userPrefix
  - expression: '!variables.page || ((!variables.completed || variables.completes
      || variables.undoesCompletion) && (!variables.rescheduled || variables.renews
      || variables.undoesCompletion) && (!variables.acknowledged || object.spec.?acknowledgement.?by.orValue('''').startsWith(''link:''))
      && (!variables.attributed || (object.spec.?lastAction.?by.orValue('''').startsWith(''link:'')
      && (variables.action == ''Snoozed'' || variables.undoesSnooze || variables.undoesCompletion)))
      && (object.spec.?state == oldObject.spec.?state || variables.undoesCompletion
      || (object.spec.?state.orValue('''') == ''Completed'' && variables.completed)))'
    message: 'the answer page can only acknowledge, complete and snooze a WorkItem,
      renew it, and undo the action of a link; the by field must start with link:'
  variables:
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-answers[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: page
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator-board[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('workitem.dev').resource('workitems').check('patch').allowed())
    name: board
  - expression: '"oidc:"'
    name: userPrefix
  - expression: request.operation == 'UPDATE' && object.spec.?completion != oldObject.spec.?completion
    name: completed
  - expression: request.operation == 'UPDATE' && object.spec.?acknowledgement != oldObject.spec.?acknowledgement
    name: acknowledged
  - expression: request.operation == 'UPDATE' && object.spec.?lastAction != oldObject.spec.?lastAction
    name: attributed
  - expression: request.operation == 'UPDATE' && object.spec.?rescheduled != oldObject.spec.?rescheduled
    name: rescheduled
  - expression: dyn(object.spec).?recentActions.orValue([]) .filter(r, request.operation
      == 'UPDATE' && !(r in dyn(oldObject.spec).?recentActions.orValue([])))
    name: newRecords
  - expression: 'variables.attributed ? object.spec.?lastAction.?type.orValue('''')
      : '''''
    name: action
  - expression: 'object.spec.?timeZone.or(object.spec.?renewal.?timeZone).orValue(!has(object.spec.dueDate)
      ? ''UTC'' : dyn(oldObject).?status.?inherited.?timeZone.orValue(''UTC''))'
    name: zone
  - expression: '[dyn(oldObject.spec), dyn(oldObject.spec).?rescheduled.orValue({}),
      dyn(oldObject.spec).?completion.orValue({}), dyn(object.spec).?rescheduled.orValue(object.spec),
      dyn(object.spec).?completion.orValue({})] .map(r, (has(r.dueTime) ? [timestamp(r.dueTime)]
      : []) + (!has(r.dueDate) ? [] : [timestamp(r.dueDate.substring(0, 10) + ''T09:00:00Z'')]
      .map(t, t + duration(string((t.getDate(variables.zone) == t.getDate(''UTC'')
      ? 9 : 33) * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone))
      + ''m'')) .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) *
      60 - t.getMinutes(variables.zone)) + ''m''))))'
    name: times
  - expression: variables.times[0] + variables.times[1] + [dyn(oldObject).?status.orValue({})]
      .filter(s, has(s.rescheduledDueTime) && s.?observedGeneration.orValue(0) ==
      oldObject.metadata.generation) .map(s, timestamp(s.rescheduledDueTime))
    name: oldDueTimes
  - expression: variables.times[2]
    name: oldCompleted
  - expression: variables.times[3][0]
    name: newDue
  - expression: variables.times[4]
    name: newCompleted
  - expression: oldObject.?status.?movedActions.orValue([]).exists(a, a.type == 'Completed'
      && a.state == 'Lapsed') && !variables.oldCompleted.exists(t, t in variables.oldDueTimes)
    name: hasCompletionLapsed
  - expression: variables.completed && object.spec.?completion.?by.orValue('').startsWith('link:')
      && (oldObject.spec.?state.orValue('') != 'Completed' || variables.hasCompletionLapsed
      || (oldObject.?status.?observedGeneration.orValue(0) != oldObject.metadata.generation
      || oldObject.?status.?phase.orValue('') != 'Completed') && variables.oldCompleted.size()
      > 0 && variables.oldDueTimes.exists(t, variables.oldCompleted.all(completed,
      t > completed)))
    name: completes
  - expression: variables.completes && object.spec.state == 'Completed' && variables.newCompleted.size()
      > 0 && variables.newCompleted.all(t, t in variables.oldDueTimes && (!has(object.spec.rescheduled)
      || variables.newDue >= t))
    name: renews
  - expression: variables.oldCompleted.exists(t, t == variables.newDue || ((has(object.spec.dueDate)
      || object.spec.?allDay.orValue(false)) && !has(object.spec.rescheduled) && t
      < variables.newDue && variables.newDue < t + duration('25h') && t.getDate(variables.zone)
      == variables.newDue.getDate(variables.zone)))
    name: returnsToCompleted
  - expression: dyn(object.spec).?completion.orValue({})
    name: completion
  - expression: dyn(oldObject).?status.?history.orValue({})
    name: history
  - expression: 'variables.completed && object.spec.state == ''Active'' && has(object.spec.rescheduled)
      && has(variables.completion.time) && variables.newRecords.exists(r, r.type ==
      ''Reopened'') && variables.newCompleted.all(t, t < variables.newDue) && [dyn(oldObject.spec).?recentActions.orValue([]),
      variables.history.?actions.orValue([]), variables.history.?deadlines.?ended.orValue([])].exists(records,
      records.exists(r, (has(r.type) ? r.type : r.?outcome.orValue('''')).startsWith(''Completed'')
      && (has(r.type) ? r.?time : r.?outcomeTime) == variables.completion.?time &&
      r.?by.orValue('''') == variables.completion.?by.orValue('''') && r.?note.orValue('''')
      == variables.completion.?note.orValue('''') && r.?linkUser == variables.completion.?linkUser
      && has(r.dueTime) && (variables.newCompleted == [timestamp(r.dueTime)] || (has(r.timeZone)
      && has(variables.completion.dueDate) && !has(variables.completion.dueTime) &&
      variables.newCompleted.all(t, t.getFullYear(variables.zone) == timestamp(r.dueTime).getFullYear(r.timeZone)
      && t.getDayOfYear(variables.zone) == timestamp(r.dueTime).getDayOfYear(r.timeZone))))))'
    name: restoresCompletion
  - expression: variables.action == 'Reopened' && oldObject.spec.?completion.?by.orValue('').startsWith('link:')
      && oldObject.spec.state == 'Completed' && object.spec.state == 'Active' && (!has(object.spec.completion)
      || variables.restoresCompletion) && (!variables.rescheduled || variables.returnsToCompleted)
    name: undoesCompletion
  - expression: variables.action == 'Reopened' && oldObject.spec.?lastAction.?by.orValue('').startsWith('link:')
      && has(oldObject.spec.snoozedUntil) && (!has(object.spec.snoozedUntil) || timestamp(object.spec.snoozedUntil)
      < timestamp(oldObject.spec.snoozedUntil))
    name: undoesSnooze
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-decisions
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - notificationoutboxes
  validations:
  - expression: '!variables.decides || variables.reason.trim() != '''''
    message: a decision requires a reason; also set the annotation workitem.dev/decision-reason
  - expression: '!variables.decides || variables.by == request.userInfo.username'
    message: the annotation workitem.dev/decision-by must be your own user name
    messageExpression: '"the annotation workitem.dev/decision-by must be your own
      user name, " + request.userInfo.username'
  - expression: variables.collector || (object.metadata.?ownerReferences.orValue([])
      == oldObject.metadata.?ownerReferences.orValue([]) && object.metadata.?finalizers.orValue([])
      == oldObject.metadata.?finalizers.orValue([]) && object.metadata.?labels[?'workitem.dev/workitem-uid'].orValue('')
      == oldObject.metadata.?labels[?'workitem.dev/workitem-uid'].orValue(''))
    message: the owner references, finalizers and workitem.dev/workitem-uid label
      of a NotificationOutbox must not be changed
  variables:
  - expression: object.metadata.?annotations[?'workitem.dev/decision'].orValue('')
    name: decision
  - expression: object.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('')
    name: reason
  - expression: object.metadata.?annotations[?'workitem.dev/decision-by'].orValue('')
    name: by
  - expression: variables.decision != '' && (variables.decision != oldObject.metadata.?annotations[?'workitem.dev/decision'].orValue('')
      || variables.reason != oldObject.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('')
      || variables.by != oldObject.metadata.?annotations[?'workitem.dev/decision-by'].orValue(''))
    name: decides
  - expression: request.userInfo.username in ['system:kube-controller-manager', 'system:serviceaccount:kube-system:generic-garbage-collector']
    name: collector
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-kubectl-answers
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: dyn(request.options).?fieldManager.orValue('').startsWith('kubectl')
      && !(dyn(request.options).?fieldManager.orValue('') in ['kubectl-client-side-apply',
      'kubectl-last-applied'])
    name: kubectl-edits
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
  validations:
  - expression: object.spec.?state == oldObject.spec.?state && object.spec.?snoozedUntil
      == oldObject.spec.?snoozedUntil && object.spec.?rescheduled == oldObject.spec.?rescheduled
      && object.spec.?completion == oldObject.spec.?completion && object.spec.?acknowledgement
      == oldObject.spec.?acknowledgement
    message: if Flux manages this WorkItem, it will revert this change; use kubectl
      workitem, or add --field-manager=workitem-cli
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-leases
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$')
      && (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:')
      || authorizer.group('authentication.k8s.io').resource('tokenreviews').check('create').allowed())
    name: is-operator
  matchConstraints:
    resourceRules:
    - apiGroups:
      - coordination.k8s.io
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - leases
  validations:
  - expression: variables.election || variables.claim
    message: the WorkItem operator can only write its leader election Lease, and Leases
      that have the label workitem.dev/claim=outbox and the name of the NotificationOutbox
      that owns them
  - expression: variables.election || variables.claimBefore
    message: the WorkItem operator must not take over a Lease that is not a claim
      on a NotificationOutbox
  variables:
  - expression: request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace
      + ':') && (object.metadata.name == 'workitem-operator.workitem.dev' || object.metadata.name.endsWith('.workitem-operator.workitem.dev'))
    name: election
  - expression: object.metadata.name.matches('-(overdue|escalated|reminder|repeated|acknowledged|cleared)(-.+)?-[0-9]+-[0-9a-f]{8}$')
      && object.metadata.?labels[?'workitem.dev/claim'].orValue('') == 'outbox' &&
      object.metadata.?ownerReferences.orValue([]).exists(owner, owner.apiVersion
      == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox' && owner.name
      == object.metadata.name)
    name: claim
  - expression: oldObject == null || (oldObject.metadata.?labels[?'workitem.dev/claim'].orValue('')
      == 'outbox' && oldObject.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.apiVersion == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox'
      && owner.name == oldObject.metadata.name))
    name: claimBefore
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-pauses
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.operation != 'CREATE' || !('velero.io/restore-name' in dyn(object.metadata).?labels.orValue({}))
    name: is-not-restore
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
  validations:
  - expression: variables.ends[0].all(end, end in variables.ends[1] || variables.starts.exists(start,
      end - duration('87696h') <= start))
    message: a snooze or an acknowledgement cannot last for more than 10 years; check
      the year, or cancel the item
  variables:
  - expression: '[dyn(object).spec, request.operation == ''CREATE'' ? dyn({}) : dyn(oldObject).spec]
      .map(s, [s.?snoozedUntil, s.?acknowledgement.?until] .filter(t, t.hasValue()).map(t,
      timestamp(t.value())))'
    name: ends
  - expression: (dyn(object.metadata).?managedFields.orValue([]).map(f, f.?time) +
      [dyn(object.metadata).?creationTimestamp, dyn(object).spec.?dueTime, dyn(object).spec.?rescheduled.?dueTime])
      .filter(t, t.hasValue()).map(t, timestamp(t.value())) + [dyn(object).spec.?dueDate,
      dyn(object).spec.?rescheduled.?dueDate] .filter(d, d.hasValue()).map(d, timestamp(d.value().substring(0,
      10) + 'T09:00:00Z'))
    name: starts
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-records
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!(request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')
      && (request.userInfo.username.startsWith(''system:serviceaccount:workitem-system:'')
      || authorizer.group(''authentication.k8s.io'').resource(''tokenreviews'').check(''create'').allowed()))'
    name: is-not-operator
  matchConstraints:
    resourceRules:
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - notificationoutboxes/status
      - notificationproviders/status
      - workitems/status
      - workitemschedules/status
      - workitemsources/status
    - apiGroups:
      - workitem.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - notificationoutboxes
  validations:
  - expression: request.operation != 'UPDATE' || variables.isRestorer
    message: only the WorkItem operator can write the status; change the spec, or
      annotate the NotificationOutbox with a decision
  - expression: '!variables.isRestorer || oldObject.?status.?observedGeneration.orValue(-1)
      < 1 || object.?status == oldObject.?status'
    message: only the WorkItem operator can write the status of an object that already
      has a status; to restore it from a backup, delete the object and restore it
      with the label velero.io/restore-name
  - expression: request.operation != 'CREATE'
    message: only the WorkItem operator can create a NotificationOutbox; create a
      WorkItem that references the provider
  variables:
  - expression: request.resource.resource in ['workitems', 'workitemschedules'] &&
      authorizer.group('workitem.dev').resource(request.resource.resource).check('restore').allowed()
    name: isRestorer
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-warnings
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$'')'
    name: is-not-operator
  - expression: '!(dyn(request.options).?fieldManager.orValue('''') in [''kubectl-workitem'',
      ''workitem-import'', ''workitem-answers''])'
    name: is-not-plugin-or-page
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
  validations:
  - expression: variables.newlyUnusable.size() == 0 || variables.isFinished
    message: a reminder or repeatEvery has no provider, so it sends nothing; add a
      provider to notify
    messageExpression: object.metadata.name + ' has no provider for ' + variables.newlyUnusable.join('
      and ') + '; add one to ' + variables.path + '.notify'
  - expression: '!variables.newlyMissesDay'
    message: midnight UTC is the day before in the item's time zone; replace dueTime
      with dueDate
    messageExpression: 'object.metadata.name + '' is due at midnight UTC, which is
      the day before in '' + variables.zone + ''; replace spec.dueTime with dueDate:
      '' + string(variables.spec.dueTime).substring(0, 10)'
  - expression: '!variables.changesCompletedTime || variables.toComplete.size() ==
      0 || variables.completesKnownTime || variables.recordsEarlierWork'
    message: the item has no record of the due time in spec.completion; set it to
      the due time that you completed
    messageExpression: object.metadata.name + ' has no record of the due time ' +
      string(variables.spec.completion.?dueDate.orValue(variables.spec.completion.?dueTime.orValue('')))
      + '; to complete the work that is due ' + variables.toComplete[1] + ', set spec.completion.'
      + variables.toComplete[0] + ' to that ' + variables.toComplete[2]
  variables:
  - expression: request.resource.resource == 'workitems'
    name: isItem
  - expression: request.operation == 'CREATE'
    name: creates
  - expression: '(variables.creates ? [dyn(object)] : [dyn(object), dyn(oldObject)])
      .map(o, variables.isItem ? o.spec : o.spec.?template.?spec.orValue({}))'
    name: specs
  - expression: variables.specs[0]
    name: spec
  - expression: variables.specs[1]
    name: oldSpec
  - expression: 'variables.isItem ? ''spec'' : ''spec.template.spec'''
    name: path
  - expression: 'variables.specs.map(s, (variables.isItem && !has(s.dueTime) && !has(s.dueDate))
      || (has(s.notify) ? s.notify.size() > 0 : has(s.className) || (s.?escalations.orValue([]).size()
      == 0 && s.?reminders.orValue([]).all(r, r.?notify.orValue([]).size() == 0)))
      ? [] : s.?reminders.orValue([]).filter(r, r.?notify.orValue([]).size() == 0).map(r,
      ''the reminder '' + string(r.before)) + (has(s.repeatEvery) && !has(s.className)
      && s.?escalations.orValue([]).size() == 0 ? [''repeatEvery''] : []))'
    name: unusable
  - expression: variables.unusable[0].filter(setting, variables.creates || !(setting
      in variables.unusable[1]))
    name: newlyUnusable
  - expression: '''1900-01-01T00:00:00Z'''
    name: unset
  - expression: 'string(variables.spec.?timeZone.or(variables.spec.?renewal.?timeZone).orValue(!has(variables.spec.dueDate)
      ? ''UTC'' : dyn(object).?status.?inherited.?timeZone.orValue(''UTC'')))'
    name: zone
  - expression: 'variables.specs.map(s, [dyn(s), dyn(s.?completion.orValue({})), dyn(s.?rescheduled.orValue({})),
      dyn({?''dueTime'': s.?rescheduled.?replaces, ?''dueDate'': s.?rescheduled.?replacesDate})]
      .map(r, ([timestamp(r.?dueTime.orValue(variables.unset))] + (!has(r.dueDate)
      ? [] : [timestamp(r.dueDate.substring(0, 10) + ''T09:00:00Z'')] .map(t, t +
      duration(string((t.getDate(variables.zone) == t.getDate(''UTC'') ? 9 : 33) *
      60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone)) + ''m''))
      .map(t, t + duration(string(9 * 60 - t.getHours(variables.zone) * 60 - t.getMinutes(variables.zone))
      + ''m'')))).max())) .map(t, {''manifest'': t[0], ''completed'': t[1], ''rescheduled'':
      t[2], ''replaced'': t[3]})'
    name: times
  - expression: variables.times[0]
    name: after
  - expression: variables.times[1]
    name: before
  - expression: variables.specs.map(s, s.?allDay.orValue(false) && has(s.dueTime)
      && timestamp(s.dueTime).getDate('UTC') != timestamp(s.dueTime).getDate(s.?timeZone.orValue(s.?renewal.?timeZone.orValue('UTC'))))
    name: missesDay
  - expression: variables.spec.?dueTime.orValue('').endsWith('T00:00:00Z') && variables.missesDay[0]
      && (variables.creates || !variables.missesDay[1] || variables.after.manifest
      != variables.before.manifest) && !dyn(object.metadata).?labels.orValue({}).exists(key,
      key in ['workitem.dev/schedule', 'workitem.dev/source'])
    name: newlyMissesDay
  - expression: variables.after.manifest <= variables.after.completed && variables.after.completed
      < variables.after.rescheduled
    name: keepsRenewal
  - expression: variables.spec.?completion.?dueTime.hasValue() || variables.spec.?completion.?dueDate.hasValue()
    name: namesCompleted
  - expression: variables.namesCompleted && (variables.after.completed < variables.after.manifest
      || variables.keepsRenewal)
    name: hasLaterDeadline
  - expression: variables.isItem && !dyn(object).?status.?movedActions.orValue([]).exists(a,
      a.type == variables.spec.state && a.state == 'Lapsed') && (variables.spec.state
      == 'Cancelled' || (variables.spec.state == 'Completed' && !variables.hasLaterDeadline))
    name: isFinished
  - expression: variables.isItem && !variables.creates && variables.namesCompleted
      && (variables.spec.completion.?dueDate != variables.oldSpec.?completion.?dueDate
      || variables.after.completed != variables.before.completed)
    name: changesCompletedTime
  - expression: has(variables.oldSpec.rescheduled) && (((has(variables.oldSpec.dueTime)
      || has(variables.oldSpec.dueDate)) && variables.before.manifest <= variables.before.completed
      && variables.before.completed < variables.before.rescheduled) || (variables.before.replaced
      == variables.before.manifest && dyn(oldObject).?status.?overriddenReschedule
      != variables.oldSpec.?rescheduled))
    name: wasRescheduled
  - expression: '[variables.wasRescheduled ? variables.oldSpec.rescheduled : variables.oldSpec].map(r,
      has(r.dueDate) ? [''dueDate'', ''on '' + string(r.dueDate).substring(0, 10),
      ''day''] : has(r.dueTime) ? [''dueTime'', ''at '' + string(r.dueTime), ''time'']
      : [])[0]'
    name: toComplete
  - expression: ([dyn(oldObject).?status.?history.?observed.?dueTime] + dyn(oldObject).?status.?history.?deadlines.?formerDueTimes.orValue([]).map(f,
      f.?dueTime) + dyn(oldObject).?status.?history.?actions.orValue([]).filter(a,
      a.type == 'Rescheduled').map(a, a.?dueTime)) .filter(t, t.hasValue()).map(t,
      timestamp(t.value()))
    name: recordedDueTimes
  - expression: has(variables.spec.completion.dueDate) || has(variables.spec.dueDate)
      || variables.spec.?allDay.orValue(false)
    name: completesDay
  - expression: (variables.recordedDueTimes + [variables.after.manifest, variables.after.rescheduled,
      variables.after.replaced, variables.before.manifest, variables.before.rescheduled,
      variables.before.replaced]) .exists(t, t == variables.after.completed || (variables.completesDay
      && t.getFullYear(variables.zone) == variables.after.completed.getFullYear(variables.zone)
      && t.getDayOfYear(variables.zone) == variables.after.completed.getDayOfYear(variables.zone)))
    name: completesKnownTime
  - expression: has(variables.spec.completion.time) && variables.spec.?completion.?time
      != variables.oldSpec.?completion.?time && (variables.after.completed < variables.after.manifest
      || variables.after.completed < variables.after.rescheduled)
    name: recordsEarlierWork
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-ambiguities
spec:
  policyName: workitem-operator-ambiguities
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-answers
spec:
  policyName: workitem-operator-answers
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-completions
spec:
  policyName: workitem-operator-completions
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-decisions
spec:
  policyName: workitem-operator-decisions
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-kubectl-answers
spec:
  policyName: workitem-operator-kubectl-answers
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-leases
spec:
  policyName: workitem-operator-leases
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-pauses
spec:
  policyName: workitem-operator-pauses
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-records
spec:
  policyName: workitem-operator-records
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-warnings
spec:
  policyName: workitem-operator-warnings
  validationActions:
  - Warn
