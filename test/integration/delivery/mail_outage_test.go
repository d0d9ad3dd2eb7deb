// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	ownerMailbox   = "ada@x.test"
	defaultMailbox = "ops@x.test"
)

// mailFault rejects a number of RCPT commands.
type mailFault struct {
	reply string

	mu sync.Mutex
	// only is the one address that is rejected, or "" for all.
	only           string
	left, rejected int
}

func (f *mailFault) begin(only string, commands int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.only = only
	f.left = commands
}

func (f *mailFault) respond(address string) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.left == 0 || (f.only != "" && address != f.only) {
		return "250 ok"
	}
	f.left--
	f.rejected++
	return f.reply
}

func (f *mailFault) countRejected() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.rejected
}

// endAt ends the fault, unless it has rejected more commands than those given. It reports whether it did.
func (f *mailFault) endAt(rejected int) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.rejected == rejected {
		f.left = 0
	}
	return f.left == 0
}

func TestMailOutage_OwnerGetsTheMailWheneverTheServerRecovers(t *testing.T) {
	t.Parallel()
	const owner, fallback = ownerMailbox, defaultMailbox
	// Each list has the mailbox that gets the mail if the server recovers after one rejection, after two, and so on.
	type mailboxes struct{ faultOfOwner, faultOfAll []string }
	permanent := mailboxes{
		faultOfOwner: []string{fallback},
		faultOfAll:   []string{fallback, owner, fallback, owner},
	}
	temporary := mailboxes{ // The fourth rejection comes after an hour.
		faultOfOwner: []string{owner, owner, owner, fallback},
		faultOfAll:   []string{owner, owner, owner, fallback, owner, fallback, owner},
	}
	for reply, want := range map[string]mailboxes{
		"550 5.1.1 User unknown":             permanent,
		"554 5.7.1 Relay access denied":      permanent,
		"451 4.3.0 Temporary lookup failure": temporary,
		"451 4.7.500 Server busy":            temporary,
		"454 4.7.1 Relay access denied":      temporary,
	} {
		t.Run(reply, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			fault := &mailFault{reply: reply}
			server := createOwnerProvider(env, fault.respond)
			env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
				p.Spec.Retry.InitialBackoff.Duration = 20 * time.Minute
				p.Spec.Retry.MaxBackoff.Duration = 20 * time.Minute
			})
			env.StartManager()
			check := func(scope, only string, want []string) {
				for i, mailbox := range want {
					name := fmt.Sprintf("item-%s-%d", scope, i+1)
					fault.begin(only, i+1)
					createAssignedMailItem(env, name, owner)
					skipRetries(env, name)
					expectOneMail(t, env, server, name, mailbox)
					problem := framework.Condition(env.GetItem(name), v1alpha1.ConditionDegraded).Reason
					if (problem == v1alpha1.ReasonAssigneeNotReached) != (mailbox == fallback) {
						t.Errorf("%s has the problem %q, want AssigneeNotReached only if its owner got no mail", name, problem)
					}
					awaitProviderStatus(env, "mail", metav1.ConditionTrue)
				}
			}
			check("owner", owner, want.faultOfOwner)
			check("all", "", want.faultOfAll)
		})
	}
}

func TestMailOutage_TwoReplicasSendNothingToTheDefaultMailbox(t *testing.T) {
	t.Parallel()
	const owners = 12
	env := framework.New(t)
	fault := &mailFault{reply: "554 5.7.1 Relay access denied"}
	fault.begin("", 1_000_000)
	server := createOwnerProvider(env, fault.respond)
	env.StartManager()
	env.StartManager()
	itemOf := func(i int) string { return "item-" + strconv.Itoa(i) + "-owned" }
	mailboxOf := func(i int) string { return "owner" + strconv.Itoa(i) + "@x.test" }
	for i := range owners {
		createAssignedMailItem(env, itemOf(i), mailboxOf(i))
	}
	env.Eventually("all outboxes wait for the pause", framework.Later, func() error { return checkAllPaused(env, owners) })

	firstRound := fault.countRejected()
	env.Skip(10 * time.Minute)
	env.Eventually("the server recovers after the second round", framework.Later, func() error {
		rejected := fault.countRejected()
		if err := checkAllPaused(env, owners); err != nil {
			return err
		}
		if rejected == firstRound || !fault.endAt(rejected) {
			return fmt.Errorf("the server has rejected %d commands, and %d in the first round", rejected, firstRound)
		}
		return nil
	})
	env.Skip(10 * time.Minute)
	for i := range owners {
		expectOneMail(t, env, server, itemOf(i), mailboxOf(i))
	}
	awaitProviderStatus(env, "mail", metav1.ConditionTrue)
}

// checkAllPaused returns an error unless there are n outboxes, and each has failed and waits for its provider's pause.
func checkAllPaused(env *framework.Env, n int) error {
	paused := 0
	for _, ob := range env.Outboxes() {
		reason := framework.DeliveredReason(&ob)
		if hasOutcome(&ob) && (reason == v1alpha1.ReasonProviderNotReady || reason == outcome.ReasonEndpointNotFound) {
			paused++
		}
	}
	if paused != n {
		return fmt.Errorf("%d of %d outboxes are paused", paused, n)
	}
	return nil
}
