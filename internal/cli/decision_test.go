// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// decider answers for a cluster in which the user is anna, and an operator carries out
// decisions as soon as they are written. What is replayed to hook is accepted, and what is replayed
// to another provider is refused. between happens before the operator reads a decision.
func decider(between func(ob *v1alpha1.NotificationOutbox)) interceptor.Funcs {
	return interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			if review, ok := obj.(*authenticationv1.SelfSubjectReview); ok {
				review.Status.UserInfo.Username = "anna"
				return nil
			}
			return c.Create(ctx, obj, opts...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if err := c.Patch(ctx, obj, patch, opts...); err != nil {
				return err
			}
			if _, ok := obj.(*v1alpha1.NotificationOutbox); !ok {
				return nil
			}
			ob := &v1alpha1.NotificationOutbox{}
			if err := c.Get(ctx, client.ObjectKeyFromObject(obj), ob); err != nil {
				return err
			}
			if between != nil {
				between(ob)
			}
			asked := outbox.ReadDecision(ob)
			if verdict, _ := outbox.ValidateDecision(ob, asked); verdict == outbox.DecisionValid {
				hook := wrappers.MakeProvider("hook", "ops").Obj()
				ob.Status = outbox.RecordDecision(ob, hook, nil, asked, now)
				if asked.Action == v1alpha1.DecisionReplay {
					answer := httpcall.FromStatus(200)
					if ob.Spec.ProviderName != "hook" {
						answer = httpcall.FromStatus(413)
					}
					var started outbox.RunningAttempt
					ob.Status, started = outbox.BeginAttempt(ob, hook, nil, "here", now)
					ob.Status = outbox.RecordOutcome(ob, hook, started, answer, now, now)
				}
			}
			if err := c.Status().Update(ctx, ob); err != nil {
				return err
			}
			ob.Annotations = nil
			return c.Update(ctx, ob)
		},
	}
}

func TestDecisions_AreCarriedOutByTheOperator(t *testing.T) {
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
			s := newShell(t, decider(nil), notifications()...)
			out, errOut, code := s.run(command)
			name := strings.TrimPrefix(strings.Fields(command)[2], "notificationoutbox.workitem.dev/")
			if wanted := "notificationoutbox.workitem.dev/" + name + " " + want.out + "\n"; out != wanted || errOut != "" || code != exitDone {
				t.Errorf("got %q, want %q (%d, %s)", out, wanted, code, errOut)
			}
			ob := &v1alpha1.NotificationOutbox{}
			if err := s.client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: name}, ob); err != nil {
				t.Fatal(err)
			}
			if d := ob.Status.Decision; ob.Status.Phase != want.phase || d == nil || d.By != "anna" || d.Reason != want.reason {
				t.Errorf("it is %s by %+v", ob.Status.Phase, d)
			}
		})
	}
}

func TestDecisions_ThatDoNotApplyAreExplained(t *testing.T) {
	t.Parallel()
	sentMeanwhile := func(ob *v1alpha1.NotificationOutbox) { ob.Status.Phase = v1alpha1.OutboxSent }
	for name, tc := range map[string]struct {
		command string
		between func(*v1alpha1.NotificationOutbox)
		want    string
		code    int
	}{
		"already sent":            {"outbox resolve a-sent --mark abandoned --reason x --yes", nil, "the outbox is Sent, which is final", exitFailed},
		"on its way":              {"outbox replay b-new", nil, "only an outbox that is Held or DeadLettered can be replayed", exitFailed},
		"sent meanwhile":          {"outbox resolve b-new --mark abandoned --reason x --yes", sentMeanwhile, "the outbox is Sent, which is final", exitFailed},
		"without a reason":        {"outbox resolve e-held --mark sent", nil, `required flag(s) "reason" not set`, exitUsage},
		"with an end of its own":  {"outbox resolve e-held --mark lost --reason x", nil, `--mark is "lost": write sent or abandoned`, exitUsage},
		"without consent":         {"outbox resolve e-held --mark sent --reason x", nil, "this needs --yes", exitUsage},
		"of something else":       {"outbox replay workitem/one", nil, "does not name a NotificationOutbox", exitUsage},
		"of one that is not here": {"outbox replay nowhere", nil, `"nowhere" not found`, exitNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out, errOut, code := newShell(t, decider(tc.between), notifications()...).run(tc.command)
			if out != "" || !strings.Contains(errOut, tc.want) || code != tc.code {
				t.Errorf("got %d %q %q, want %d %q", code, out, errOut, tc.code, tc.want)
			}
		})
	}
}

func TestDecisions_WaitOnlyAsLongAsTheyAreTold(t *testing.T) {
	t.Parallel()
	nobody := decider(nil)
	nobody.Patch = nil // There is no operator.
	s := newShell(t, nobody, notifications()...)
	if out, errOut, code := s.run("outbox replay e-held --timeout 0"); out != "notificationoutbox.workitem.dev/e-held is to be replayed\n" || code != exitDone {
		t.Errorf("got %d %q %q", code, out, errOut)
	}
	if out, errOut, code := s.run("outbox replay e-held --timeout 0"); out != "notificationoutbox.workitem.dev/e-held is to be replayed\n" || code != exitDone {
		t.Errorf("once more: got %d %q %q", code, out, errOut)
	}
	if _, errOut, code := s.run("outbox resolve e-held --mark sent --reason x --yes"); code != exitFailed || !strings.Contains(errOut, "anna has just decided about e-held (Replay)") {
		t.Errorf("got %d %q", code, errOut)
	}
	if _, errOut, code := s.run("outbox replay c-dead --timeout 1ms"); code != exitFailed || !strings.Contains(errOut, "the operator has not answered within 1ms") {
		t.Errorf("got %d %q", code, errOut)
	}
}

func TestAReplaySaysWhatBecameOfIt(t *testing.T) {
	t.Parallel()
	objects := notifications()
	fussy := notification("g-fussy", wrappers.MakeWorkItem("one", "ops").Obj(), v1alpha1.OutboxDeadLettered, "Refused", 3)
	fussy.Spec.ProviderName = "fussy"
	s := newShell(t, decider(nil), append(objects, fussy)...)
	for range 2 { // The second one comes within the same second.
		if out, errOut, code := s.run("outbox replay e-held"); code != exitDone || errOut != "" || !strings.HasPrefix(out, "notificationoutbox.workitem.dev/e-held ") {
			t.Errorf("got %d %q %q", code, out, errOut)
		}
	}
	out, errOut, code := s.run("outbox replay g-fussy")
	if want := "notification g-fussy was replayed, and is DeadLettered again (Refused): "; out != "" || !strings.Contains(errOut, want) || code != exitFailed {
		t.Errorf("got %d %q %q, want %q", code, out, errOut, want)
	}
}

func TestReplay_SelectsWhatAProviderDidNotGet(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]struct {
		out, errOut string
		code        int
	}{
		"outbox replay --provider hook --yes":                            {"d-dead-longer c-dead", "", exitDone},
		"outbox replay --provider hook --phase held --yes":               {"e-held", "", exitDone},
		"outbox replay --provider hook --cause Refused --yes":            {"d-dead-longer c-dead", "", exitDone},
		"outbox replay --provider other --yes":                           {"", "there is no notification to other that is DeadLettered", exitDone},
		"outbox replay --provider hook":                                  {"", "this needs --yes", exitUsage},
		"outbox replay --provider hook c-dead":                           {"", "not both", exitUsage},
		"outbox replay --phase Dead --yes":                               {"", `there is no phase "Dead"`, exitUsage},
		"outbox replay":                                                  {"", "or select them, as in --provider", exitUsage},
		"outbox list --provider hook --phase Held,Superseded -o name":    {"e-held f-over", "", exitDone},
		"outbox list --reason refused -o name":                           {"d-dead-longer c-dead", "", exitDone},
		"outbox resolve --provider hook --mark sent --reason told --yes": {"e-held d-dead-longer c-dead", "", exitDone},
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			out, errOut, code := newShell(t, decider(nil), notifications()...).run(command)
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
