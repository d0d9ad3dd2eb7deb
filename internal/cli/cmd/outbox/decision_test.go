// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDecisions_AreAppliedByOperator(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]struct {
		out    string
		phase  v1alpha1.OutboxPhase
		reason string
	}{
		"outbox replay e-held --reason repaired":                        {"replayed and sent", v1alpha1.OutboxSent, "repaired"},
		"outbox replay notificationoutbox.workitem.dev/c-dead":          {"replayed and sent", v1alpha1.OutboxSent, "replayed with kubectl workitem"},
		"outbox resolve e-held --mark sent --reason called --yes":       {"marked as sent", v1alpha1.OutboxSent, "called"},
		"outbox resolve b-new --mark abandoned --reason obsolete --yes": {"abandoned", v1alpha1.OutboxSuperseded, "obsolete"},
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.SampleOutboxes()...)
			out, errOut, code := s.Run(command)
			name := strings.TrimPrefix(strings.Fields(command)[2], "notificationoutbox.workitem.dev/")
			if wanted := "notificationoutbox.workitem.dev/" + name + " " + want.out + "\n"; out != wanted || errOut != "" || code != cmdutil.ExitOK {
				t.Errorf("got %q, want %q (%d, %s)", out, wanted, code, errOut)
			}
			ob := &v1alpha1.NotificationOutbox{}
			if err := s.Client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: name}, ob); err != nil {
				t.Fatal(err)
			}
			if d := ob.Status.Decision; ob.Status.Phase != want.phase || d == nil || d.By != "anna" || d.Reason != want.reason {
				t.Errorf("got phase %s and decision %+v", ob.Status.Phase, d)
			}
		})
	}
}

func TestDecisions_WarnAboutUnknownTicket(t *testing.T) {
	t.Parallel()
	for command, wantsWarning := range map[string]bool{
		"outbox resolve e-held --mark sent --reason x --yes":      true,
		"outbox resolve e-held --mark abandoned --reason x --yes": true,
		"outbox resolve c-dead --mark sent --reason x --yes":      false,
		"outbox replay e-held":                                    true,
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			objects := clitest.SampleOutboxes()
			for _, obj := range objects {
				if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok {
					ob.Spec.Payload.Format = v1alpha1.ProviderTicket
				}
			}
			_, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), objects...).Run(command)
			if strings.Contains(errOut, "Warning: e-held may have created a ticket") != wantsWarning || code != cmdutil.ExitOK {
				t.Errorf("got %d %q", code, errOut)
			}
		})
	}
}

func TestDecisions_ExplainRejection(t *testing.T) {
	t.Parallel()
	markSent := func(ob *v1alpha1.NotificationOutbox) { ob.Status.Phase = v1alpha1.OutboxSent }
	for name, tc := range map[string]struct {
		command        string
		beforeDecision func(*v1alpha1.NotificationOutbox)
		want           string
		code           int
	}{
		"already sent":         {"outbox resolve a-sent --mark abandoned --reason x --yes", nil, "the outbox is Sent, which is final", cmdutil.ExitFailed},
		"still pending":        {"outbox replay b-new", nil, "only an outbox that is Held, DeadLettered or waiting for a retry can be replayed", cmdutil.ExitFailed},
		"sent concurrently":    {"outbox resolve b-new --mark abandoned --reason x --yes", markSent, "the outbox is Sent, which is final", cmdutil.ExitFailed},
		"without a reason":     {"outbox resolve e-held --mark sent", nil, `required flag(s) "reason" not set`, cmdutil.ExitUsage},
		"invalid --mark":       {"outbox resolve e-held --mark lost --reason x", nil, `invalid --mark value "lost": must be sent or abandoned`, cmdutil.ExitUsage},
		"without confirmation": {"outbox resolve e-held --mark sent --reason x", nil, "use --yes", cmdutil.ExitUsage},
		"wrong kind":           {"outbox replay np/one", nil, "is not a NotificationOutbox", cmdutil.ExitUsage},
		"not found":            {"outbox replay nowhere", nil, `"nowhere" not found`, cmdutil.ExitNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(tc.beforeDecision), clitest.SampleOutboxes()...).Run(tc.command)
			if out != "" || !strings.Contains(errOut, tc.want) || code != tc.code {
				t.Errorf("got %d %q %q, want %d %q", code, out, errOut, tc.code, tc.want)
			}
		})
	}
}

func TestDecisions_AbandonAnOutboxThatIsThenCollected(t *testing.T) {
	t.Parallel()
	operator := clitest.FakeOperator(nil)
	operator.Patch = func(ctx context.Context, c client.WithWatch, obj client.Object, _ client.Patch, _ ...client.PatchOption) error {
		return c.Delete(ctx, obj)
	}
	out, errOut, code := clitest.NewShell(t, operator, clitest.SampleOutboxes()...).Run("outbox resolve b-new --mark abandoned --reason x --yes")
	if out != "notificationoutbox.workitem.dev/b-new abandoned\n" || code != cmdutil.ExitOK {
		t.Errorf("got %d %q %q, want that it is abandoned", code, out, errOut)
	}
}

func TestDecisions_RespectTimeout(t *testing.T) {
	t.Parallel()
	noOperator := clitest.FakeOperator(nil)
	noOperator.Patch = nil // No operator is running.
	s := clitest.NewShell(t, noOperator, clitest.SampleOutboxes()...)
	if out, errOut, code := s.Run("outbox replay e-held --timeout 0"); out != "notificationoutbox.workitem.dev/e-held will be replayed\n" || code != cmdutil.ExitOK {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
	if out, errOut, code := s.Run("outbox replay e-held --timeout 0"); out != "notificationoutbox.workitem.dev/e-held will be replayed\n" || code != cmdutil.ExitOK {
		t.Errorf("second run: got %d %q %q", code, out, errOut)
	}
	if _, errOut, code := s.Run("outbox resolve e-held --mark sent --reason x --yes"); code != cmdutil.ExitFailed || !strings.Contains(errOut, "anna already submitted a decision for e-held (Replay)") {
		t.Errorf("got %d %q", code, errOut)
	}
	if _, errOut, code := s.Run("outbox replay c-dead --timeout 1ms"); code != cmdutil.ExitFailed || !strings.Contains(errOut, "timed out after 1ms waiting for the operator") {
		t.Errorf("got %d %q", code, errOut)
	}
}

func TestReplay_ReportsDeliveryResult(t *testing.T) {
	t.Parallel()
	objects := clitest.SampleOutboxes()
	rejected := clitest.MakeOutbox("g-rejected", wrappers.MakeWorkItem("one", "ops").Obj(), v1alpha1.OutboxDeadLettered, "Refused", 3)
	rejected.Spec.ProviderName = "rejecting"
	s := clitest.NewShell(t, clitest.FakeOperator(nil), append(objects, rejected)...)
	for range 2 { // The second replay happens within the same second.
		if out, errOut, code := s.Run("outbox replay e-held"); code != cmdutil.ExitOK || errOut != "" || !strings.HasPrefix(out, "notificationoutbox.workitem.dev/e-held ") {
			t.Errorf("got %d %q %q", code, out, errOut)
		}
	}
	out, errOut, code := s.Run("outbox replay g-rejected")
	if want := "notification g-rejected was replayed but is DeadLettered again (Refused): "; out != "" || !strings.Contains(errOut, want) || code != cmdutil.ExitFailed {
		t.Errorf("got %d %q %q, want %q", code, out, errOut, want)
	}
}

func TestFilters_SelectByProviderPhaseAndReason(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]struct {
		out, errOut string
		code        int
	}{
		"outbox replay --provider hook --yes":                              {"d-dead-longer c-dead", "", cmdutil.ExitOK},
		"outbox replay --provider hook --phase held --yes":                 {"e-held", "", cmdutil.ExitOK},
		"outbox replay --provider hook --cause Refused --yes":              {"d-dead-longer c-dead", "", cmdutil.ExitOK},
		"outbox replay --provider other --yes":                             {"", "has no notification to other that is DeadLettered", cmdutil.ExitOK},
		"outbox replay --provider hook":                                    {"", "use --yes", cmdutil.ExitUsage},
		"outbox replay --provider hook c-dead":                             {"", "not both", cmdutil.ExitUsage},
		"outbox replay --phase Dead --yes":                                 {"", `invalid phase "Dead"`, cmdutil.ExitUsage},
		"outbox replay":                                                    {"", "or use a filter such as --provider", cmdutil.ExitUsage},
		"outbox list --provider hook --phase Held,Superseded -o name":      {"e-held f-over", "", cmdutil.ExitOK},
		"outbox list --reason refused -o name":                             {"d-dead-longer c-dead", "", cmdutil.ExitOK},
		"outbox resolve --provider hook --mark sent --reason phoned --yes": {"e-held d-dead-longer c-dead", "", cmdutil.ExitOK},
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.SampleOutboxes()...).Run(command)
			var names []string
			for line := range strings.Lines(out) {
				name, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(line), "notificationoutbox.workitem.dev/"), " ")
				names = append(names, name)
			}
			if got := strings.Join(names, " "); got != want.out || !strings.Contains(errOut, want.errOut) || code != want.code {
				t.Errorf("got %d %q %q", code, got, errOut)
			}
		})
	}
}

// The client's rate limiter fails a request that it cannot start before the deadline of its context.
func TestReplay_PollsWithoutADeadline(t *testing.T) {
	t.Parallel()
	funcs := clitest.FakeOperator(nil)
	funcs.Get = func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
		if _, hasDeadline := ctx.Deadline(); hasDeadline {
			return errors.New("rate: Wait(n=1) would exceed context deadline")
		}
		return c.Get(ctx, key, obj, opts...)
	}
	if out, errOut, code := clitest.NewShell(t, funcs, clitest.SampleOutboxes()...).Run("outbox replay e-held"); code != cmdutil.ExitOK {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
}
