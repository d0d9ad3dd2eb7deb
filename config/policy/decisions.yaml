# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Restricts how users with the patch permission can change an outbox. A decision must include a reason and the user's
# own name. The operator only removes decisions. Only the garbage collector can change owner references and finalizers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-decisions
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
      - UPDATE
      resources:
      - notificationoutboxes
  variables:
  - name: decision
    expression: object.metadata.?annotations[?'workitem.dev/decision'].orValue('')
  - name: reason
    expression: object.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('')
  - name: by
    expression: object.metadata.?annotations[?'workitem.dev/decision-by'].orValue('')
  - name: decides
    expression: >-
      variables.decision != '' &&
      (variables.decision != oldObject.metadata.?annotations[?'workitem.dev/decision'].orValue('') ||
      variables.reason != oldObject.metadata.?annotations[?'workitem.dev/decision-reason'].orValue('') ||
      variables.by != oldObject.metadata.?annotations[?'workitem.dev/decision-by'].orValue(''))
  - name: collector
    expression: >-
      request.userInfo.username in
      ['system:kube-controller-manager', 'system:serviceaccount:kube-system:generic-garbage-collector']
  validations:
  - expression: "!variables.decides || variables.reason.trim() != ''"
    message: "a decision requires a reason; also set the annotation workitem.dev/decision-reason"
  - expression: "!variables.decides || variables.by == request.userInfo.username"
    message: the annotation workitem.dev/decision-by must be your own user name
    messageExpression: >-
      "the annotation workitem.dev/decision-by must be your own user name, " + request.userInfo.username
  - expression: >-
      variables.collector ||
      (object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]) &&
      object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([]) &&
      object.metadata.?labels[?'workitem.dev/workitem-uid'].orValue('') ==
      oldObject.metadata.?labels[?'workitem.dev/workitem-uid'].orValue(''))
    message: the owner references, finalizers and workitem.dev/workitem-uid label of a NotificationOutbox must not be changed
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-decisions
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-decisions
  validationActions:
  - Deny
