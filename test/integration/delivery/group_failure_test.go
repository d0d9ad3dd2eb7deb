// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// A receiver that echoes a grouped request would show each member the text and the signed links of the others. The
// dispatcher is a process, so that the test sees its complete log.
func TestGrouping_ResponsesAreNeitherStoredNorLogged(t *testing.T) {
	t.Parallel()
	const marker = "cannot process this"
	for name, tc := range map[string]struct {
		kind     v1alpha1.ProviderType
		tenants  int
		statuses []int
	}{
		"Teams, provider is paused": {v1alpha1.ProviderMicrosoftTeams, 0, []int{http.StatusForbidden, http.StatusBadRequest}},
		"Slack, shared":             {v1alpha1.ProviderSlack, 2, []int{http.StatusInternalServerError, http.StatusBadRequest}},
		"Email, shared":             {v1alpha1.ProviderEmail, 2, []int{http.StatusTooManyRequests, http.StatusBadRequest}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, tc.kind, tc.tenants)
			statuses := tc.statuses
			s.setScript(func(m groupMessage) (response deliverytest.Response) {
				if m.isGroup() && len(statuses) > 0 {
					// Responses are truncated, so the echo starts with what must not leak.
					response.Body = strings.Join(slices.Concat([]string{marker}, answerLink.FindAllString(m.body, 1), m.items), " ")
					response.Status, statuses = statuses[0], statuses[1:]
				}
				return response
			})
			members := s.addMembers(stormSize)
			proxy := s.Proxy("dispatcher")
			process := startDispatcherProcess(s, proxy)
			s.awaitSentDespiteAmbiguity(members)
			for _, m := range members {
				m.EventuallyEvent(v1alpha1.KindNotificationOutbox, m.getOutbox().Name, string(v1alpha1.OutboxSent))
			}

			secrets := append(answerLink.FindAllString(s.awaitGroup().body, -1), marker)
			written := process.Log()
			for _, r := range proxy.Wire.Requests(func(r *wire.Request) bool { return len(r.Body) > 0 }) {
				written = append(written, string(r.Body))
			}
			for _, text := range written {
				if slices.ContainsFunc(secrets, func(secret string) bool { return strings.Contains(text, secret) }) {
					t.Fatalf("the dispatcher wrote a part of the response: %s", text)
				}
			}
		})
	}
}

func startDispatcherProcess(s *storm, proxy *launch.Proxy) *framework.Process {
	s.T.Helper()
	flags := []string{"--controllers=dispatcher", "--zap-log-level=debug", "--answer-url=" + s.page.URL, "--answer-key-dir=" + s.page.Keys}
	namespaces := []string{s.Namespace}
	for _, home := range s.homes {
		namespaces = append(namespaces, home.Namespace)
	}
	flags = append(flags, "--watch-namespaces="+strings.Join(slices.Compact(namespaces), ","))
	return s.StartProcessWith(launch.Options{Proxy: proxy, Controllers: 2, Flags: flags})
}

// Counted per member, one rejection would look like three in a row, or like failures in two namespaces. A second
// replica learns of the rejection from the members' outboxes.
func TestGrouping_OneRejectionDoesNotPauseTheProvider(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ status, tenants, replicas int }{
		"400":                       {http.StatusBadRequest, 0, 1},
		"400, two replicas":         {http.StatusBadRequest, 0, 2},
		"403, shared":               {http.StatusForbidden, 3, 1},
		"403, shared, two replicas": {http.StatusForbidden, 3, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// With the long backoff, no retry hides a pause by ending it.
			s := newStorm(t, v1alpha1.ProviderSlack, tc.tenants, wrappers.Suspended, slowRetry)
			s.setScript(respondToGroups(deliverytest.Response{Status: tc.status}))
			members := s.addMembers(stormSize)
			replicas := s.startReplicas(tc.replicas)
			s.awaitGroup()
			awaitOutboxes(members, "it has an outcome", hasOutcome)
			awaitSent(s.addMembers(1))
			pauses := wire.Is("update", "notificationproviders/status").And(wire.BodyHas(`"pause":`))
			for _, replica := range replicas {
				if paused := replica.Wire.Requests(pauses); len(paused) > 0 {
					t.Errorf("%s paused the provider: %s", replica.Name, paused[0].Body)
				}
			}
		})
	}
}

func TestGrouping_RejectedMemberDoesNotAffectTheOthers(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusBadRequest, http.StatusForbidden, http.StatusInternalServerError} {
		t.Run(http.StatusText(status), func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 3, func(p *v1alpha1.NotificationProvider) {
				p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "C2"}
			})
			members := s.addMembers(stormSize, assignTo("payments"))
			culprit, others := members[0], members[1:]
			s.setScript(func(m groupMessage) (response deliverytest.Response) {
				if slices.Contains(m.items, culprit.name) {
					response.Status = status
				}
				return response
			})
			s.startDispatcher()
			s.awaitGroup()
			s.awaitSentDespiteAmbiguity(others)
			for _, m := range others {
				if len(listNaming(s.listAccepted(), m)) == 0 {
					t.Errorf("%s was not delivered: %v", m.name, s.listMessages())
				}
				if slices.ContainsFunc(listNaming(s.listMessages(), m), func(msg groupMessage) bool { return msg.Channel != "C2" }) {
					t.Errorf("%s was rerouted to the default channel: %v", m.name, s.listMessages())
				}
			}
			if status == http.StatusBadRequest {
				wantNamed(t, s.listAccepted(), others, 1)
				wantGroupRefused(s)
				awaitOutboxes(members[:1], "it is dead-lettered", framework.InPhase(v1alpha1.OutboxDeadLettered))
			}
		})
	}
}

// Slack reports a missing channel for all members alike, so they go to the default channel together.
func TestGrouping_MissingChannelReroutesTheWholeGroup(t *testing.T) {
	t.Parallel()
	s := newStorm(t, v1alpha1.ProviderSlack, 0, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "C2"}
	})
	s.setScript(func(m groupMessage) deliverytest.Response {
		if m.Channel == "C2" {
			return deliverytest.Response{Status: http.StatusOK, Body: `{"ok":false,"error":"channel_not_found"}`}
		}
		return deliverytest.Response{}
	})
	members := s.addMembers(stormSize, assignTo("payments"))
	s.startDispatcher()
	awaitSent(members)
	wantGrouped(t, s.listAccepted(), members)
}

// wantGroupRefused checks that the members of each rejected group show that attempt.
func wantGroupRefused(s *storm) {
	s.T.Helper()
	for _, m := range s.members {
		if first := listNaming(s.listMessages(), m)[0]; first.isAccepted || !first.isGroup() {
			continue
		}
		if history := m.getOutbox().Status.History; history[0].Reason != outcome.ReasonGroupRefused || history[0].Group == "" {
			s.T.Errorf("the attempts of %s are %+v", m.name, history)
		}
	}
}

func TestGrouping_ProviderFailuresKeepMembersGrouped(t *testing.T) {
	t.Parallel()
	for name, response := range map[string]deliverytest.Response{
		"rate limit":     retryAfterResponse(http.StatusTooManyRequests),
		"authentication": {Status: http.StatusUnauthorized},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 0)
			s.setScript(respondToGroups(response))
			members := s.addMembers(stormSize)
			s.startDispatcher()
			awaitSent(members)
			wantGrouped(t, s.listAccepted(), members)
		})
	}
}

// A mailbox may discard a message whose Message-ID it has seen.
func TestGrouping_DifferentListsHaveDifferentMessageIDs(t *testing.T) {
	t.Parallel()
	s := newStorm(t, v1alpha1.ProviderEmail, 0)
	members := s.addMembers(stormSize)
	// The list keeps its first member, from whose key alone an ID might be derived.
	last, others := members[stormSize-1], members[:stormSize-1]
	s.setScript(func(m groupMessage) (response deliverytest.Response) {
		if slices.Contains(m.items, last.name) {
			response.Status = http.StatusTooManyRequests
		}
		return response
	})
	s.startDispatcher()
	s.awaitGroup()
	last.ChangeItem(last.name, completeItem)
	awaitSent(others)
	wantNamed(t, s.listAccepted(), others, 1)
	messages := s.listMessages()
	for i, a := range messages {
		for _, b := range messages[:i] {
			if (a.id == b.id) != slices.Equal(a.items, b.items) {
				t.Errorf("%v has the Message-ID %s, and %v has %s", a.items, a.id, b.items, b.id)
			}
		}
	}
}

func TestGrouping_PartlyDeliveredEmailIsResumedPerMember(t *testing.T) {
	t.Parallel()
	s := newStorm(t, v1alpha1.ProviderEmail, 0)
	s.deferBob.Store(true)
	members := s.addMembers(stormSize)
	s.startDispatcher()
	awaitSent(members)
	s.awaitGroup()

	messages, resumed := s.listMessages(), 0
	for _, m := range members {
		naming := listNaming(messages, m)
		attempts := m.getOutbox().Status.History
		isResumed := attempts[0].Reason == outcome.ReasonRecipientsDeferred
		if isResumed {
			resumed++
		}
		if len(naming) != len(attempts) || (isResumed && (len(naming) != 2 || naming[1].isGroup())) {
			t.Errorf("%s has the attempts %+v and the messages %v", m.name, attempts, naming)
		}
	}
	toAda, toBob := s.smtp.CountCommands("RCPT TO:<ada@x.test>"), s.smtp.CountCommands("RCPT TO:<bob@x.test>")
	if resumed == 0 || toBob != len(messages) || toAda != len(messages)-resumed {
		t.Errorf("%d members were resumed; %d messages were addressed to ada and %d to bob: %v", resumed, toAda, toBob, messages)
	}
}

// The first member is claimed alone, so its denial takes another path than that of the others.
func TestGrouping_DeniedClaimsBlockNoOtherNamespace(t *testing.T) {
	t.Parallel()
	for name, offset := range map[string]int{"first claim": 0, "later claims": 1} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 3)
			members := s.addMembers(9)
			var denied atomic.Pointer[framework.Env]
			isDenied := func(r *wire.Request) bool {
				at := slices.IndexFunc(s.homes, func(home *framework.Env) bool { return home.Namespace == r.Namespace })
				denied.CompareAndSwap(nil, s.homes[(at+offset)%len(s.homes)])
				return r.Namespace == denied.Load().Namespace
			}
			s.startDispatcher(framework.OnWire(func(w *wire.Wire) {
				w.Inject(createLease.And(isDenied), 0, wire.FailWith(http.StatusForbidden))
			}))
			s.awaitGroup()
			blocked, others := splitByHome(members, denied.Load())
			awaitSent(others)
			awaitReason(blocked, v1alpha1.ReasonClaimRefused)
			wantGrouped(t, s.listMessages(), others)
			wantNamed(t, s.listMessages(), blocked, 0)
		})
	}
}

func splitByHome(members []member, home *framework.Env) (inside, outside []member) {
	for _, m := range members {
		if m.Env == home {
			inside = append(inside, m)
		} else {
			outside = append(outside, m)
		}
	}
	return inside, outside
}

func TestGrouping_GracefulShutdownLosesNothing(t *testing.T) {
	t.Parallel()
	for name, interrupt := range map[string]func(*storm){
		"while claiming": func(s *storm) {
			var claims atomic.Int32
			var held *wire.Injection
			gate := wire.NewGate()
			first := s.startDispatcher(framework.OnWire(func(w *wire.Wire) {
				held = w.Inject(createLease.And(func(*wire.Request) bool { return claims.Add(1) > 2 }), 0, wire.HoldUntil(gate))
			}))
			s.Await("a claim is pending", held.WaitHits(s.Within(framework.Soon), 1))
			first.BeginStop()
			gate.Open()
			first.Stop()
			s.ShortenClaims(first.Identity, time.Second)
		},
		"during the request": func(s *storm) {
			gate := wire.NewGate()
			defer gate.Open()
			s.setScript(respondToGroups(deliverytest.Response{Status: http.StatusBadGateway, Hold: gate.Opened()}))
			first := s.startDispatcher()
			s.awaitGroup()
			first.Stop()
			s.ShortenClaims(first.Identity, time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 0)
			members := s.addMembers(stormSize)
			interrupt(s)
			s.startDispatcher()
			s.awaitSentDespiteAmbiguity(members)
			for _, m := range members {
				status := m.getOutbox().Status
				if len(listNaming(s.listAccepted(), m)) == 0 || len(listNaming(s.listMessages(), m)) > int(status.Attempts) {
					t.Errorf("%s has the attempts %+v, and the messages are %v", m.name, status.History, s.listMessages())
				}
			}
		})
	}
}
