// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// answerLink matches an answer link in a message of any format.
var answerLink = regexp.MustCompile(`http://127\.0\.0\.1:\d+/a/[\w-]+`)

func TestGrouping_StormAcrossNamespacesIsSentTogether(t *testing.T) {
	t.Parallel()
	for _, kind := range []v1alpha1.ProviderType{v1alpha1.ProviderSlack, v1alpha1.ProviderMicrosoftTeams, v1alpha1.ProviderEmail} {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, kind, 3)
			members := s.addMembers(stormSize)
			dispatcher := s.startDispatcher()
			for _, m := range members {
				m.AwaitReported(m.name, v1alpha1.NotificationSent, 1)
			}
			wantGrouped(t, s.listMessages(), members)
			wantWorkingLinks(s)
			wantGroupIDs(s)
			wantFiveWritesEach(s, dispatcher)
			wantTenantsIsolated(s)
			for _, home := range s.homes {
				wantNoErrorsOrWarnings(t, home, s.itemManager, dispatcher)
			}
		})
	}
}

// wantWorkingLinks checks that each message has one link for each of its items, which opens that item's page.
func wantWorkingLinks(s *storm) {
	s.T.Helper()
	for _, msg := range s.listMessages() {
		var opened []string
		for _, link := range slices.Compact(slices.Sorted(slices.Values(answerLink.FindAllString(msg.body, -1)))) {
			opened = append(opened, mocks.ListNamed(openPage(s.T, link), memberPrefix)...)
		}
		slices.Sort(opened)
		if !slices.Equal(opened, msg.items) {
			s.T.Errorf("the links in the message about %v open the pages of %v", msg.items, opened)
		}
	}
}

func openPage(t *testing.T, link string) []byte {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, link, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	page, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("opening %s: %s, %v", link, resp.Status, err)
	}
	return page
}

// wantGroupIDs checks that the members of a grouped message share an identifier that no other attempt has.
func wantGroupIDs(s *storm) {
	s.T.Helper()
	byID := map[string][]string{}
	for _, m := range s.members {
		id := m.getOutbox().Status.LastAttempt.Group
		byID[id] = append(byID[id], m.name)
	}
	for id, names := range byID {
		isMessage := slices.ContainsFunc(s.listMessages(), func(msg groupMessage) bool { return slices.Equal(msg.items, names) })
		if id != "" && !isMessage {
			s.T.Errorf("%v have the group %s, but the messages are %v", names, id, s.listMessages())
		}
	}
	for _, msg := range s.listMessages() {
		if isUnmarked := slices.Contains(byID[""], msg.items[0]); isUnmarked == msg.isGroup() {
			s.T.Errorf("the groups are %v, but there is a message about %v", byID, msg.items)
		}
	}
}

func wantFiveWritesEach(s *storm, dispatcher *framework.Manager) {
	s.T.Helper()
	writes := slices.Concat(s.itemManager.Wire.Requests(succeeded(wire.AnyWrite)), dispatcher.Wire.Requests(succeeded(wire.AnyWrite)))
	for _, m := range s.members {
		names := []string{m.name, m.getOutbox().Name}
		var got []string
		for _, r := range writes {
			if r.Namespace == m.Namespace && slices.Contains(names, r.Name) {
				got = append(got, r.Verb+" "+r.Resource)
			}
		}
		if len(got) != 5 {
			s.T.Errorf("%s took the writes %q, want 5", m.name, got)
		}
	}
}

// wantTenantsIsolated checks that no object in a tenant's namespace reveals another tenant's items, a signed link or
// the size of a group.
func wantTenantsIsolated(s *storm) {
	s.T.Helper()
	size := regexp.MustCompile(fmt.Sprintf(`\b%d\b`, stormSize))
	for _, m := range s.members {
		ob := m.getOutbox()
		note := m.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, string(v1alpha1.OutboxSent)).Note
		for _, text := range []string{note, ob.Status.LastAttempt.Message, deliveredCondition(ob).Message} {
			if size.MatchString(text) {
				s.T.Errorf("%s reveals the size of its group: %s", m.name, text)
			}
		}
	}
	for _, home := range s.homes {
		var secrets []string
		for _, msg := range s.listMessages() {
			secrets = append(secrets, answerLink.FindAllString(msg.body, -1)...)
		}
		for _, m := range s.members {
			if m.Env != home {
				unsigned := answerLink.FindString(m.getOutbox().Spec.Payload.Body)
				secrets = append(secrets, m.name, m.Namespace, unsigned)
			}
		}
		state := home.State()
		for _, secret := range secrets {
			if strings.Contains(state, secret) {
				s.T.Errorf("the namespace %s can read %s", home.Namespace, secret)
			}
		}
	}
}

func TestGrouping_ChannelsSplitGroupsAndMentionsDoNot(t *testing.T) {
	t.Parallel()
	users := []string{"U0ADA", "U0BOB", "U0CAT", "U0DAN", "U0EVE"}
	s := newStorm(t, v1alpha1.ProviderSlack, 0, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "C2", "legal": "C3"}
		for _, user := range users {
			p.Spec.Recipients[user] = v1alpha1.Recipient(user)
		}
	})
	var mentioned []member
	for _, user := range users {
		mentioned = append(mentioned, s.addMembers(1, assignTo(user))...)
	}
	payments := s.addMembers(5, assignTo("payments"))
	legal := s.addMembers(2, assignTo("legal"), func(it *v1alpha1.WorkItem) { it.Spec.Description = "Only in an ordinary message" })
	s.startDispatcher()
	awaitSent(s.members)

	byChannel := map[string][]groupMessage{}
	for _, msg := range s.listMessages() {
		byChannel[msg.Channel] = append(byChannel[msg.Channel], msg)
		for i, user := range users {
			if strings.Contains(msg.body, user) != slices.Contains(msg.items, mentioned[i].name) {
				t.Errorf("%s should be mentioned only together with %s: %s", user, mentioned[i].name, msg.body)
			}
		}
	}
	wantNamed(t, s.listMessages(), s.members, 1)
	wantGrouped(t, byChannel["C1"], mentioned)
	wantGrouped(t, byChannel["C2"], payments)
	wantNamed(t, byChannel["C3"], legal, 1)
	for _, msg := range byChannel["C3"] {
		if msg.isGroup() || !strings.Contains(msg.body, "Only in an ordinary message") {
			t.Errorf("two notifications should be sent as ordinary messages: %s", msg.body)
		}
	}
	wantGroupIDs(s)
}

func TestGrouping_ReplicasSendFewMessagesAndNameNoItemTwice(t *testing.T) {
	t.Parallel()
	s := newStorm(t, v1alpha1.ProviderSlack, 3, wrappers.Suspended)
	members := s.addMembers(15)
	s.startReplicas(3)
	awaitSent(members)
	messages := s.listMessages()
	wantGrouped(t, messages, members)
	if len(messages) > len(members)/2 {
		t.Errorf("%d items took %d messages: %v", len(members), len(messages), messages)
	}
}

func TestGrouping_FollowUpsJoinOnlyACommonThread(t *testing.T) {
	t.Parallel()
	repeat := func(m member) {
		m.ChangeItem(m.name, func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1} })
		m.EventuallyItem(m.name, "it is acknowledged", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			return it.Status.ObservedGeneration == it.Generation
		})
		m.ChangeItem(m.name, func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = nil })
	}
	complete := func(m member) { m.ChangeItem(m.name, completeItem) }
	for name, tc := range map[string]struct {
		// atFirst configures the provider for the first notifications, and cause causes the second one.
		atFirst wrappers.ProviderChange
		cause   func(member)
	}{
		"Cleared, one thread":       {groupFor(shortWait), complete},
		"Cleared, several threads":  {removeGrouping, complete},
		"Repeated, one thread":      {groupFor(shortWait), repeat},
		"Repeated, several threads": {removeGrouping, repeat},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStorm(t, v1alpha1.ProviderSlack, 0, notifyOnEnd, tc.atFirst)
			members := s.addMembers(5)
			first := s.startDispatcher()
			for _, m := range members {
				m.AwaitReported(m.name, v1alpha1.NotificationSent, 1)
			}
			first.Stop()
			parents := s.listMessages()

			s.ChangeProvider("ops", groupFor(shortWait))
			for _, m := range members {
				tc.cause(m)
				m.EventuallyItem(m.name, "it has a follow-up", framework.Soon, func(it *v1alpha1.WorkItem) bool {
					return len(it.Status.Notifications) == 2
				})
				m.getOutbox()
			}
			s.startDispatcher()
			awaitSent(members)
			followUps := s.listMessages()[len(parents):]
			wantGrouped(t, followUps, members)
			for _, msg := range followUps {
				if want := findCommonThread(parents, msg.items); msg.Thread != want {
					t.Errorf("the message about %v is in the thread %q, want %q; the first messages were %v", msg.items, msg.Thread, want, parents)
				}
			}
		})
	}
}

// findCommonThread returns the timestamp of the message that names all of the items, or "" if there is none.
func findCommonThread(parents []groupMessage, items []string) string {
	for _, parent := range parents {
		if !slices.ContainsFunc(items, func(name string) bool { return !slices.Contains(parent.items, name) }) {
			return parent.id
		}
	}
	return ""
}
