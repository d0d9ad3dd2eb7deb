// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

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
		switch list := addresses[state]; {
		case len(list) == 0:
		case list[0] == "": // The provider is in another namespace.
			fmt.Fprintf(&out, " %s: %d of %d recipients.", state, len(list), len(st.Recipients))
		default:
			fmt.Fprintf(&out, " %s: %s.", state, strings.Join(list, ", "))
		}
	}
	return out.String()
}
