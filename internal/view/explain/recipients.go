// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// describeUnroutedAssignee explains why Email providers send an active item's notifications to their default recipients
// instead of its assignee. It is empty unless the assignee is an address or the provider expects one.
func (e explainer) describeUnroutedAssignee() string {
	assignee := e.Item.Spec.Assignee
	if strings.TrimSpace(assignee) == "" {
		return ""
	}
	_, domain := apiutil.ParsePlainAddress(assignee)
	var out strings.Builder
	for _, name := range lifecycle.ProviderNames(e.Item) {
		p := e.Provider(name)
		if p == nil || !apiutil.TraitsOf(p.Spec.Type).UsesSMTP {
			continue
		}
		routing := apiutil.RoutingOf(p)
		if routing.FindRecipient(assignee) != "" {
			continue
		}
		to := cmp.Or(string(routing.Namespaces[e.Item.Namespace]), "its default recipients")
		const format = " %s sends to %s, because the assignee %q has no entry in spec.recipients and %s."
		switch {
		case domain != "":
			fmt.Fprintf(&out, format, name, to, assignee, "spec.email.assigneeDomains does not list "+domain)
		case len(routing.Domains) > 0:
			fmt.Fprintf(&out, format, name, to, assignee, "is not a single plain address, such as name@"+routing.Domains[0])
		}
	}
	return out.String()
}

// describeRecipients lists the recipients of an incomplete delivery by state. It is empty for other outboxes.
func describeRecipients(st *v1alpha1.NotificationOutboxStatus) string {
	addresses := map[v1alpha1.RecipientState][]string{}
	for _, r := range st.Recipients {
		addresses[r.State] = append(addresses[r.State], r.Address)
	}
	if len(addresses[v1alpha1.RecipientAccepted]) == len(st.Recipients) {
		return ""
	}
	var out strings.Builder
	for _, state := range []v1alpha1.RecipientState{v1alpha1.RecipientAccepted, v1alpha1.RecipientDeferred, v1alpha1.RecipientRejected} {
		list := addresses[state]
		if len(list) == 0 {
			continue
		}
		if list[0] == "" { // The addresses are not recorded if the provider is in another namespace.
			fmt.Fprintf(&out, " %s: %d of %d recipients.", state, len(list), len(st.Recipients))
		} else {
			fmt.Fprintf(&out, " %s: %s.", state, strings.Join(list, ", "))
		}
	}
	return out.String()
}
