// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket"
)

// MayUpdateTicket reports whether a provider can have the URL at which a receipt was issued, without reading its Secrets.
func MayUpdateTicket(p *v1alpha1.NotificationProvider, receipt string) bool {
	return ticket.MayUpdate(p, receipt)
}
