// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

const groupKey = "group:3f9a1c2e"

func TestGoldenGroup(t *testing.T) {
	t.Parallel()
	sender := newSender(t, email.Config{
		Host: "smtp.example.com", Port: 587, TLS: email.StartTLS, From: "Work items <work@example.com>", To: []string{"ops@example.com"},
	})
	group := providertest.NewSampleGroup()
	group.Entries[1].Priority = v1alpha1.PriorityHigh
	body, _ := email.Type{}.RenderGroup(nil, group)
	got, err := sender.Preview(delivery.Message{Key: groupKey, Body: []byte(body), Time: noon})
	if err != nil {
		t.Fatal(err)
	}
	providertest.CheckGolden(t, "group.txt", got+"\n")
}

func TestGroupIsImportantIfAnEntryIsUrgent(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		transition v1alpha1.Transition
		priority   v1alpha1.WorkItemPriority
		want       bool
	}{
		{v1alpha1.TransitionOverdue, v1alpha1.PriorityNormal, false},
		{v1alpha1.TransitionOverdue, v1alpha1.PriorityHigh, true},
		{v1alpha1.TransitionReminder, v1alpha1.PriorityCritical, true},
		{v1alpha1.TransitionCleared, v1alpha1.PriorityCritical, false},
	} {
		group := providertest.NewSampleGroup()
		group.Transition, group.Entries[1].Priority = tc.transition, tc.priority
		if body, _ := (email.Type{}).RenderGroup(nil, group); strings.Contains(body, `"importance":"high"`) != tc.want {
			t.Errorf("%s, %s: %.100s", tc.transition, tc.priority, body)
		}
	}
}

// newLargestGroup returns 50 entries of the maximum size, whose headlines repeat a character.
func newLargestGroup(character string) message.Group {
	group := message.Group{Transition: v1alpha1.TransitionOverdue}
	for i := range 50 {
		link := fmt.Sprintf("https://example.com/%s/a/%02d", strings.Repeat("&", 233), i)
		group.Entries = append(group.Entries, message.Entry{
			Headline: strings.Repeat(character, 512), Priority: v1alpha1.PriorityCritical,
			Item:      fmt.Sprintf("%063d/%0253d", i, i),
			AnswerURL: link + strings.Repeat("x", 2048-len(link)),
		})
	}
	return group
}

func TestFiftyEntriesOfMaximumSizeFit(t *testing.T) {
	t.Parallel()
	for _, character := range []string{`"`, "&", "\x01", "🎉"} {
		if body, fits := (email.Type{}).RenderGroup(nil, newLargestGroup(character)); !fits {
			t.Errorf("%q: %d bytes do not fit", character, len(body))
		}
	}
}

func TestLargestGroupIsDeliveredInItsThread(t *testing.T) {
	t.Parallel()
	server, group := startServer(t, email.None), newLargestGroup("🎉")
	body, _ := email.Type{}.RenderGroup(nil, group)
	const thread = "<group.0a1b2c3d@example.com>"
	result := newSender(t, configFor(t, server.Target())).Send(t.Context(), delivery.Message{
		Key: groupKey, Body: []byte(body), Time: noon, Thread: thread, Recipient: email.Type{}.Destination("ada@example.com"),
	})
	if result.Class != outcome.Accepted || result.Receipt != thread {
		t.Fatalf("got %+v", result)
	}
	m := readSingleMessage(t, server)
	for name, want := range map[string]string{
		"Message-ID": "<group.3f9a1c2e@example.com>", "In-Reply-To": thread, "References": thread,
		"To": "<ada@example.com>", "Subject": "50 work items are overdue",
	} {
		if got := m.Header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	_, plain, page := channels.ReadMail(m)
	if last := group.Entries[49]; !strings.Contains(plain, last.AnswerURL) || !strings.Contains(page, last.Item) {
		t.Error("the last entry is missing")
	}
}
