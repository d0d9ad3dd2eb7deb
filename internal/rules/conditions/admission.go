// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

import "strings"

// EventWriteRejected is the reason of the Event for a rejected write that no condition can report, such as that of the
// status itself. The note is the API server's error.
const EventWriteRejected = "WriteRejected"

// The resources that may need an exemption from an admission policy.
const (
	WorkItems = "workitems.workitem.dev"
	Outboxes  = "notificationoutboxes.workitem.dev"
	Leases    = "leases.coordination.k8s.io"
)

// IsWebhookFailure reports whether an error message of the API server is about an admission webhook that is unavailable or
// broken. Quotas, RBAC and admission share their status codes, so only the message distinguishes them.
func IsWebhookFailure(message string) bool {
	return strings.Contains(message, "failed calling webhook")
}

// IsPolicyDenial reports whether an error message of the API server is a denial by one of the cluster's admission policies
// or webhooks.
func IsPolicyDenial(message string) bool {
	if strings.Contains(message, "the WorkItem operator ") {
		return false // The operator's own policies are safeguards, so an exemption is not the remedy.
	}
	return strings.Contains(message, "ValidatingAdmissionPolicy '") || strings.Contains(message, `admission webhook "`)
}

// ExemptionHint returns the suffix for a message that quotes the API server's error for a resource. The suffix is empty
// unless a policy has denied the request.
func ExemptionHint(resource, apiError string) string {
	if !IsPolicyDenial(apiError) {
		return ""
	}
	return askForExemption.With(resource)
}

// CutExemptionHint removes the ExemptionHint from a stored message.
func CutExemptionHint(stored, resource string) string {
	return strings.TrimSuffix(stored, askForExemption.With(resource))
}
