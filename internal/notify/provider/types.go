// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/slack"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/teams"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
)

// types is the registry of provider types. Add new types here.
var types = map[v1alpha1.ProviderType]Type{
	v1alpha1.ProviderWebhook:        webhook.Type{},
	v1alpha1.ProviderSlack:          slack.Type{},
	v1alpha1.ProviderMicrosoftTeams: teams.Type{},
	v1alpha1.ProviderPagerDuty:      pagerduty.Type{},
	v1alpha1.ProviderEmail:          email.Type{},
	v1alpha1.ProviderTicket:         ticket.Type{},
}
