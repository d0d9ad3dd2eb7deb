// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// explainDeniedClaim returns the finding for a notification whose Lease the API server denies. Quotas, RBAC and admission
// share their status codes, so only the message distinguishes them.
func (e explainer) explainDeniedClaim(ob *v1alpha1.NotificationOutbox, message string) Finding {
	finding := Finding{State: State(v1alpha1.ReasonClaimRefused), Why: formatSentence(message), Next: "The operator retries every 30s."}
	switch {
	case strings.Contains(message, " quota: "):
		finding.Do = "Raise the ResourceQuota for Leases in namespace " + ob.Namespace + "."
		finding.Command = e.kubectlCommand("describe resourcequota")
	case strings.Contains(message, "must not take over a Lease"):
		finding.Do = "An unrelated Lease has the outbox's name. Find out what uses that Lease, and delete it if nothing does."
		finding.Command = e.kubectlCommand("get lease " + ob.Name + " -o yaml")
	case strings.Contains(message, "is being terminated"):
		finding.Next = "The notification is deleted with its namespace."
		finding.reassurance = "Nothing. The namespace is being deleted."
	case strings.Contains(message, "is forbidden: User "):
		finding.Do = "Ask a cluster administrator to restore the operator's RBAC permissions for Leases in namespace " + ob.Namespace + "."
	default:
		finding.Do = "Ask a cluster administrator to change the admission policy or webhook that the message names, " +
			"so that the operator can write Leases in namespace " + ob.Namespace + "."
	}
	return finding
}
