# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Restricts the operator to its own Leases. RBAC cannot restrict create by name, and claim names are not known in
# advance. A Lease must belong to the operator both before and after a write. Otherwise the operator could take over
# another component's Lease by adding an owner reference.
#
# The operator chooses the label and the owner reference itself, so a claim must also be named like an outbox. This keeps it
# from creating the Lease of a node or of another controller before its owner does.
#
# kustomize does not rewrite names inside expressions, so is-operator matches ServiceAccounts whose name contains
# workitem-operator. Outside workitem-system, the account also needs a cluster-wide permission that every installation grants
# (config/rbac/callers): a namespace administrator can create an account with such a name, but cannot grant that permission.
# The chart replaces the expression with its exact account names.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-leases
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  failurePolicy: Fail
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
  matchConditions:
  - name: is-operator
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('authentication.k8s.io').resource('tokenreviews').check('create').allowed())
  variables:
  - name: election
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      (object.metadata.name == 'workitem-operator.workitem.dev' ||
      object.metadata.name.endsWith('.workitem-operator.workitem.dev'))
  - name: claim
    expression: >-
      object.metadata.name.matches('-(overdue|escalated|reminder|repeated|acknowledged|cleared)(-.+)?-[0-9]+-[0-9a-f]{8}$') &&
      object.metadata.?labels[?'workitem.dev/claim'].orValue('') == 'outbox' &&
      object.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.apiVersion == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox' &&
      owner.name == object.metadata.name)
  - name: claimBefore
    expression: >-
      oldObject == null ||
      (oldObject.metadata.?labels[?'workitem.dev/claim'].orValue('') == 'outbox' &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.apiVersion == 'workitem.dev/v1alpha1' && owner.kind == 'NotificationOutbox' &&
      owner.name == oldObject.metadata.name))
  validations:
  - expression: variables.election || variables.claim
    message: >-
      the WorkItem operator can only write its leader election Lease, and Leases that have the label workitem.dev/claim=outbox
      and the name of the NotificationOutbox that owns them
  - expression: variables.election || variables.claimBefore
    message: the WorkItem operator must not take over a Lease that is not a claim on a NotificationOutbox
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-leases
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-leases
  validationActions:
  - Deny
