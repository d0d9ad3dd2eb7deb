# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Denies the deletion of the CRDs and the operator's namespace, so that "kubectl delete -f" removes the operator and keeps its data.
#
# That command also deletes these two objects, and no policy can protect a policy. Their finalizer, which no controller removes,
# keeps them in force for the next run. They lack the label app.kubernetes.io/name, so that a deletion by that label does not wait
# for them. The chart does not need them, because Helm keeps the CRDs and does not own the namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: workitem-operator-protection
  finalizers:
  - workitem.dev/protection
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels:
        workitem.dev/protected: "true"
    resourceRules:
    - apiGroups:
      - apiextensions.k8s.io
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - customresourcedefinitions
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - namespaces
  validations:
  - expression: "false"
    reason: Forbidden
    message: >-
      kept, because deleting it would delete deadlines, providers or Secrets; to delete them permanently, follow
      https://github.com/workitem-operator/workitem-operator/blob/main/docs/operations/install.md#deleting-all-data
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: workitem-operator-protection
  finalizers:
  - workitem.dev/protection
spec:
  policyName: workitem-operator-protection
  validationActions:
  - Deny
