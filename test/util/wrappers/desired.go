// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wrappers

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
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
