// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

func TestProviderTest_FirstLineReportsRecipientAndPartialDelivery(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ recipient, reason, want string }{
		{"", "Accepted", "Accepted after"},
		{"ada@x.test", "Accepted", "Accepted for ada@x.test after"},
		{"", outcome.ReasonPartiallyDelivered, "Accepted for only some recipients after"},
		{"ada@x.test", outcome.ReasonPartiallyDelivered, "Accepted for only some recipients (addressed to ada@x.test) after"},
		{"ada@x.test", outcome.ReasonRecipientsDeferred, "Accepted for only some recipients (addressed to ada@x.test) after"},
	} {
		var out strings.Builder
		if err := (testResult{Outcome: "Accepted", Recipient: tc.recipient, Reason: tc.reason}).write(&out); err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(out.String(), tc.want) {
			t.Errorf("got %q, want the prefix %q", out.String(), tc.want)
		}
	}
}
