// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// auditLog collects the audit logs of several managers.
type auditLog struct {
	mu   sync.Mutex
	text bytes.Buffer
}

type auditLine struct {
	Audit, ID string
	Action    *v1alpha1.ActionRecord
	Deadline  *v1alpha1.DeadlineRecord
	Delivery  *v1alpha1.DeliveryRecord
	Deletion  *struct{ State string }
	Overdue   *struct{ Occurrence int }
	Decision  *v1alpha1.Decision
	DecidedBy string
}

func (l *auditLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *auditLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// summarizeAudit returns a sorted summary of the lines of a log, without repeated IDs. It ignores other log lines.
func summarizeAudit(t *testing.T, log string) []string {
	t.Helper()
	var out, ids []string
	for text := range strings.Lines(log) {
		var line auditLine
		if json.Unmarshal([]byte(text), &line) != nil || line.Audit != "workitem.dev/v1" || slices.Contains(ids, line.ID) {
			continue
		}
		ids = append(ids, line.ID)
		switch {
		case line.Action != nil:
			out = append(out, string(line.Action.Type))
		case line.Deadline != nil:
			out = append(out, "deadline ended")
		case line.Delivery != nil:
			out = append(out, strings.TrimSpace(fmt.Sprintf("%s %s %s", line.Delivery.Transition, line.Delivery.Result, line.DecidedBy)))
		case line.Overdue != nil:
			out = append(out, fmt.Sprint("occurrence ", line.Overdue.Occurrence))
		case line.Decision != nil:
			out = append(out, string(line.Decision.Action)+" by "+line.Decision.By)
		default:
			out = append(out, "deleted when "+line.Deletion.State)
		}
	}
	slices.Sort(out)
	return out
}

// wantHistory fails the test unless the log has exactly one ID for each record and each occurrence.
func (l *auditLog) wantHistory(t *testing.T, st v1alpha1.WorkItemStatus) {
	t.Helper()
	h := st.History
	var want []string
	for n := range st.Occurrence {
		want = append(want, fmt.Sprint("occurrence ", n+1))
	}
	for _, a := range h.Actions {
		want = append(want, string(a.Type))
		if a.Type == v1alpha1.ActionCompleted {
			want = append(want, "deadline ended")
		}
	}
	for _, d := range h.Deliveries {
		want = append(want, string(d.Transition)+" "+string(d.Result))
	}
	slices.Sort(want)
	if diff := cmp.Diff(want, summarizeAudit(t, l.String())); diff != "" || len(h.Actions) == 0 {
		t.Errorf("the audit log (-history +log):\n%s\n%s", diff, l)
	}
}

func TestAuditLineSurvivesACrashAtTheStatusWrite(t *testing.T) {
	t.Parallel()
	for name, crash := range map[string]func(*framework.Manager, wire.Match) *wire.Injection{
		"before": (*framework.Manager).CrashBefore, "after": (*framework.Manager).CrashAfter,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env, log := framework.New(t), &auditLog{}
			env.Item(itemName)
			isCurrent := func(it *v1alpha1.WorkItem) bool { return it.Status.ObservedGeneration == it.Generation }
			reopen := func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateActive }
			for _, change := range []wrappers.ItemChange{complete, reopen, complete} {
				m := env.StartManager(framework.WithAuditLog(log))
				env.EventuallyItem(itemName, "is reconciled", framework.Soon, isCurrent)
				crash(m, wire.Is("update", "workitems/status"))
				env.ChangeItem(itemName, change)
				select {
				case <-m.Done():
				case <-env.Within(framework.Soon).Done():
					t.Fatal("the manager did not crash")
				}
			}
			env.StartManager(framework.WithAuditLog(log), framework.WithClock(framework.OffsetClock{Offset: time.Minute}))
			log.wantHistory(t, env.EventuallyItem(itemName, "is reconciled", framework.Soon, isCurrent).Status)
		})
	}
}

func TestAuditLogOutlastsTheItemAndHasNoSecrets(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	page := env.NewActionPage()
	endpoint := env.Endpoint(applySample(env, "discord-bot", env.Gateway.URL(""), "TOKEN", "s3cret")[1:], deliverytest.None, nil)
	env.ChangeProvider("discord-bot", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.AnswerURL, p.Spec.Webhook.Body = v1alpha1.AnswerURLInclude, "event.data.answerURL"
	})
	process, err := env.LaunchProcess(launch.Options{Name: "process", Flags: []string{
		"--audit-log", "--zap-log-level=error", "--answer-url=" + page.URL, "--answer-key-dir=" + page.Keys,
	}})
	env.Await("starting the manager", err)
	env.Item(itemName, wrappers.Notify("discord-bot"))
	awaitSent(env, itemName, v1alpha1.TransitionOverdue)
	link := string(endpoint.Calls()[0].Body)

	env.ChangeItem(itemName, wrappers.DueIn(81*24*time.Hour))
	env.EventuallyItem(itemName, "is open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
	env.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		it.Spec.State, it.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "ada", Note: "See " + link + "\n{\"audit\":1}"}
	})
	env.Await("deleting the item", env.Client.Delete(t.Context(), env.GetItem(itemName)))

	want := []string{"Completed", "Overdue Sent", "Rescheduled", "deadline ended", "deleted when Completed", "occurrence 1"}
	env.Eventually("the audit log is complete", framework.Soon, func() error {
		if got := summarizeAudit(t, strings.Join(process.Log(), "\n")); !slices.Equal(got, want) {
			return fmt.Errorf("it has %v, want %v", got, want)
		}
		return nil
	})
	token := regexp.MustCompile(`[^/]{60,}$`).FindString(link)
	if log := strings.Join(process.Log(), "\n"); token == "" || strings.Contains(log, token[len(token)-12:]) || strings.Contains(log, "s3cret") {
		t.Errorf("the link %s or the credential is in the log:\n%s", link, log)
	}
}

func (l *auditLog) wantLines(t *testing.T, want ...string) {
	t.Helper()
	if got := summarizeAudit(t, l.String()); !slices.Equal(got, want) {
		t.Errorf("the audit log has %q, want %q:\n%s", got, want, l)
	}
}

func TestAuditLogShowsAMissedDeadlineAndItsRenewal(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	log := &auditLog{}
	env.StartManager(framework.WithAuditLog(log))
	awaitPhase := func(phase v1alpha1.WorkItemPhase) {
		env.EventuallyItem(itemName, "is "+string(phase), framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == phase })
	}
	env.Item(itemName, makeOverdue, func(it *v1alpha1.WorkItem) {
		it.Spec.Notify = nil
		it.Spec.Assignee = "bob"
	})
	awaitPhase(v1alpha1.PhaseOverdue)
	log.wantLines(t, "occurrence 1")

	ada := deadline.Author{By: "ada", Time: time.Now()}
	next := wrappers.DueTime(time.Now().AddDate(1, 0, 0))
	env.ChangeItem(itemName, func(it *v1alpha1.WorkItem) { deadline.Renew(it, next, ada) })
	awaitPhase(v1alpha1.PhaseOpen)
	log.wantLines(t, "Completed", "deadline ended", "occurrence 1")
	for _, want := range []string{`"assignee":"bob"`, `"newDueTime":"` + next.UTC().Format(time.RFC3339)} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("want %s in the audit log:\n%s", want, log)
		}
	}

	env.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		deadline.UndoRenewal(it, ada.Time)
		deadline.Attribute(it, v1alpha1.ActionReopened, ada)
	})
	awaitPhase(v1alpha1.PhaseOverdue)
	log.wantLines(t, "Completed", "Reopened", "deadline ended", "occurrence 1", "occurrence 2")
}

func TestAuditLogNamesTheUserOfADecisionDespiteACrash(t *testing.T) {
	t.Parallel()
	for action, tc := range map[v1alpha1.DecisionAction]struct {
		phase v1alpha1.NotificationPhase
		want  []string
	}{
		v1alpha1.DecisionMarkSent: {v1alpha1.NotificationSent, []string{"MarkSent by ada", "Overdue Held", "Overdue Sent ada", "occurrence 1"}},
		v1alpha1.DecisionReplay:   {v1alpha1.NotificationSent, []string{"Overdue Held", "Overdue Sent ada", "Replay by ada", "occurrence 1"}},
		v1alpha1.DecisionAbandon:  {v1alpha1.NotificationSuperseded, []string{"Abandon by ada", "Overdue Held", "occurrence 1"}},
	} {
		t.Run(string(action), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			log := &auditLog{}
			env.Provider("hook", func(call deliverytest.Call) deliverytest.Response {
				return deliverytest.Response{Status: http.StatusOK, Drop: call.Nth == 1}
			}, wrappers.HoldAmbiguous)
			m := env.StartManager(framework.WithAuditLog(log))
			env.Item(itemName, wrappers.Notify("hook"))
			held := env.AwaitIntent(itemName, "hook", v1alpha1.TransitionOverdue, v1alpha1.NotificationHeld)

			m.CrashBefore(wire.Is("patch", "notificationoutboxes/status"))
			env.Decide(held.OutboxName, action, "asked the receiver", "ada")
			select {
			case <-m.Done():
			case <-env.Within(framework.Soon).Done():
				t.Fatal("the manager did not crash")
			}
			env.ShortenClaims(m.Identity, time.Second)
			env.StartManager(framework.WithAuditLog(log), framework.WithClock(framework.OffsetClock{Offset: time.Minute}))
			env.AwaitIntent(itemName, "hook", v1alpha1.TransitionOverdue, tc.phase)
			log.wantLines(t, tc.want...)
		})
	}
}
