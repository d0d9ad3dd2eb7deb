// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// checkGoldenWithStableNames is like checkGolden, but replaces the test's field manager and host name with realistic fixed ones.
func (term *terminal) checkGoldenWithStableNames(name string) {
	term.T.Helper()
	host, err := os.Hostname()
	if err != nil {
		term.T.Fatal(err)
	}
	transcript := strings.NewReplacer(" on "+host, " on worker-1", "cli.test", "kubectl-create").Replace(term.transcript.String())
	term.transcript.Reset()
	term.transcript.WriteString(transcript)
	term.checkGolden(name)
}

func TestTimeline(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	lost := deliverytest.Response{Effect: true, Drop: true}
	term.Provider("ops-webhook", deliverytest.Sequence(lost, deliverytest.Response{}), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	term.StartManager()
	term.Item("renew-ingress-certificate", wrappers.Notify("ops-webhook"))
	term.AwaitSentDespiteAmbiguity(term.OutboxOf("renew-ingress-certificate", "ops-webhook").Name)
	term.AwaitReported("renew-ingress-certificate", v1alpha1.NotificationSent, 1)
	term.EventuallyEvent(v1alpha1.KindWorkItem, "renew-ingress-certificate", "Overdue")
	term.record("kubectl workitem timeline renew-ingress-certificate")
	term.checkGoldenWithStableNames("timeline")
	term.transcript.Reset()
	for _, format := range []string{"json", "yaml", "wide"} {
		term.record("kubectl workitem timeline renew-ingress-certificate -o " + format)
	}
	term.checkGoldenWithStableNames("formats/timeline")
}

func TestExplain(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("ops-webhook", deliverytest.AlwaysStatus(400))
	term.Provider("pager", nil, wrappers.Suspended)
	term.StartManager()
	term.Item("renew-ingress-certificate", wrappers.Notify("ops-webhook", "pager"))
	term.EventuallyOutbox(term.OutboxOf("renew-ingress-certificate", "ops-webhook").Name, "dead-lettered", framework.Soon, framework.InPhase(v1alpha1.OutboxDeadLettered))
	term.EventuallyOutbox(term.OutboxOf("renew-ingress-certificate", "pager").Name, "suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
	term.record("kubectl workitem explain renew-ingress-certificate")
	term.checkGoldenWithStableNames("explain")
	term.transcript.Reset()
	for _, format := range []string{"json", "yaml", "wide"} {
		term.record("kubectl workitem explain renew-ingress-certificate -o " + format)
	}
	term.checkGoldenWithStableNames("formats/explain")
}
