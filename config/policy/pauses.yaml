# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Denies a snooze or an acknowledgement that ends over ten years from now and from the due time, such as 2072 for 2027. The
# plugin and the pages refuse it themselves. An item that a restore has labelled is not checked.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-pauses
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
  - name: is-not-restore
    expression: >-
      request.operation != 'CREATE' || !('velero.io/restore-name' in dyn(object.metadata).?labels.orValue({}))
  variables:
  # CEL has no functions, so a list holds the ends after the request, and then those before it.
  - name: ends
    expression: >-
      [dyn(object).spec, request.operation == 'CREATE' ? dyn({}) : dyn(oldObject).spec]
      .map(s, [s.?snoozedUntil, s.?acknowledgement.?until]
      .filter(t, t.hasValue()).map(t, timestamp(t.value())))
  # CEL has no clock, but the API server has already recorded the time of this request in the managed fields.
  - name: starts
    expression: >-
      (dyn(object.metadata).?managedFields.orValue([]).map(f, f.?time) +
      [dyn(object.metadata).?creationTimestamp, dyn(object).spec.?dueTime, dyn(object).spec.?rescheduled.?dueTime])
      .filter(t, t.hasValue()).map(t, timestamp(t.value())) +
      [dyn(object).spec.?dueDate, dyn(object).spec.?rescheduled.?dueDate]
      .filter(d, d.hasValue()).map(d, timestamp(d.value().substring(0, 10) + 'T09:00:00Z'))
  validations:
  # The limit is ten years with their leap days, and a day for a client whose clock is ahead.
  - expression: >-
      variables.ends[0].all(end, end in variables.ends[1] ||
      variables.starts.exists(start, end - duration('87696h') <= start))
    message: a snooze or an acknowledgement cannot last for more than 10 years; check the year, or cancel the item
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-pauses
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-pauses
  validationActions:
  - Deny
