// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack_test

import (
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

func TestGoldenGroup(t *testing.T) {
	t.Parallel()
	group := providertest.NewSampleGroup()
	group.Entries[0].Recipient, group.Entries[1].Recipient, group.Entries[2].Recipient = "U0ADA", "S0SHOP", "@here"
	body, _ := slack.Type{}.RenderGroup(&v1alpha1.NotificationProvider{}, group)
	providertest.CheckGoldenJSON(t, "group.json", body)
}

func TestOnlyChannelsAreDestinations(t *testing.T) {
	t.Parallel()
	for recipient, want := range map[string]string{
		"": "", "#shop": "#shop", "C0SHOP": "C0SHOP", "D0ADA": "D0ADA", "U0ADA": "", "W0ADA": "", "S0SHOP": "", "@here": "", "@channel": "",
	} {
		if got := (slack.Type{}).Destination(recipient); got != want {
			t.Errorf("%q: got %q, want %q", recipient, got, want)
		}
	}
}

func TestGroupMentionsRecipientsUnlessQuiet(t *testing.T) {
	t.Parallel()
	group := providertest.NewTypicalGroup(6, "")
	for i, recipient := range []string{"U0ADA", "S0SHOP", "@here", "@channel", "#shop"} {
		group.Entries[i].Recipient = recipient
	}
	all := []string{"U0ADA", "S0SHOP", "here", "channel"}
	quiet := &v1alpha1.SlackProvider{FollowUps: v1alpha1.SlackFollowUpsQuiet}
	for _, tc := range []struct {
		spec       *v1alpha1.SlackProvider
		transition v1alpha1.Transition
		want       []string
	}{
		{&v1alpha1.SlackProvider{}, v1alpha1.TransitionCleared, all},
		{quiet, v1alpha1.TransitionEscalated, all},
		{quiet, v1alpha1.TransitionCleared, nil},
		{quiet, v1alpha1.TransitionAcknowledged, nil},
	} {
		group.Transition = tc.transition
		body, _ := slack.Type{}.RenderGroup(&v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{Slack: tc.spec}}, group)
		if post, err := channels.ReadPost([]byte(body)); err != nil || !slices.Equal(post.Notified, tc.want) {
			t.Errorf("%s, followUps %q: mentions %q, want %q: %v", tc.transition, tc.spec.FollowUps, post.Notified, tc.want, err)
		}
	}
}

func TestTwentyEntriesWithLinksAndMentionsFit(t *testing.T) {
	t.Parallel()
	shop := &channels.Channel{ID: "C0SHOP", Name: "shop"}
	w := startWorkspace(t, &channels.Channel{ID: "C0OPS", Name: "ops"}, shop)
	body, fits := slack.Type{}.RenderGroup(&v1alpha1.NotificationProvider{}, providertest.NewTypicalGroup(20, "U0614TZR7AB"))
	if !fits {
		t.Fatalf("%d bytes do not fit", len(body))
	}
	expectAccepted(t, send(t, w, openBot(t, w, "#ops"), delivery.Message{Key: "group:3f9a1c2e", Body: []byte(body), Recipient: "#shop"}))
	if post := shop.Posts[0]; post.Notification != "20 work items are overdue" || len(post.Links) != 20 || len(post.Notified) != 20 {
		t.Errorf("got %+v", post)
	}
}
