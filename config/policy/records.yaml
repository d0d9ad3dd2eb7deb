# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Allows only the operator to write a status or create an outbox. Delivery depends on these records, so a write by
# another client could duplicate or lose a notification.
#
# The operator is identified as in leases.yaml.
#
# The exception is a restore from a backup. It needs the verb restore at cluster scope (config/rbac/users/restorer.yaml),
# which no Role can grant. The wildcard of cluster-admin includes that verb, so only the first status may be written.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-records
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
  matchConditions:
  - name: is-not-operator
    expression: >-
      !(request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]*workitem-operator[^:]*$') &&
      (request.userInfo.username.startsWith('system:serviceaccount:workitem-system:') ||
      authorizer.group('authentication.k8s.io').resource('tokenreviews').check('create').allowed()))
  variables:
  - name: isRestorer
    expression: >-
      request.resource.resource in ['workitems', 'workitemschedules'] &&
      authorizer.group('workitem.dev').resource(request.resource.resource).check('restore').allowed()
  validations:
  - expression: request.operation != 'UPDATE' || variables.isRestorer
    message: "only the WorkItem operator can write the status; change the spec, or annotate the NotificationOutbox with a decision"
  - expression: >-
      !variables.isRestorer || oldObject.?status.?observedGeneration.orValue(-1) < 1 || object.?status == oldObject.?status
    message: >-
      only the WorkItem operator can write the status of an object that already has a status; to restore it from a backup,
      delete the object and restore it with the label velero.io/restore-name
  - expression: request.operation != 'CREATE'
    message: "only the WorkItem operator can create a NotificationOutbox; create a WorkItem that references the provider"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-records
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  policyName: workitem-operator-records
  validationActions:
  - Deny
