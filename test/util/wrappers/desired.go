// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wrappers

import (
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// Desired returns the outbox that the operator would create for an intent and a provider.
func Desired(item *v1alpha1.WorkItem, in *v1alpha1.Intent, p *v1alpha1.NotificationProvider) *v1alpha1.NotificationOutbox {
	payload, err := provider.RenderPayload(p, message.NewEvent(item, in))
	if err != nil {
		panic(err)
	}
	return outbox.New(item, in, payload)
}

// IdentityOf returns the identity of an item's intent.
func IdentityOf(item *v1alpha1.WorkItem, in *v1alpha1.Intent) intent.Identity {
	detail := ""
	if before, due, ok := intent.ParseReminder(in); ok {
		detail = intent.ReminderDetail(before, due)
	} else if number := intent.SequenceNumber(in); number > 0 {
		detail = strconv.Itoa(number)
	}
	return intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID,
		Transition: in.Transition, Level: in.EscalationLevel,
		Detail: detail, Occurrence: in.Occurrence, Provider: in.ProviderName,
	}
}
