// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

func (w *world) addTracker() error {
	w.record(oracle.Action{Kind: oracle.AddTracker})
	w.receivers[oracle.Tracker] = &receiver{}
	return w.store.create(newProvider(oracle.Tracker))
}

// withTracker adds the tracker, if there is one, to the item and its escalation steps.
func (w *world) withTracker(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	add := func(targets *[]v1alpha1.NotifyTarget) {
		if target := (v1alpha1.NotifyTarget{ProviderName: oracle.Tracker}); w.receivers[oracle.Tracker] != nil && !slices.Contains(*targets, target) {
			*targets = append(*targets, target)
		}
	}
	add(&item.Spec.Notify)
	for i := range item.Spec.Escalations {
		add(&item.Spec.Escalations[i].Notify)
	}
	return item
}

// receiveTicket creates or updates a ticket.
func (w *world) receiveTicket(e *exchange, shouldFail bool) *http.Response {
	r := oracle.TicketRequest{At: time.Now(), IsUnconfirmed: shouldFail || e.sender.isDead}
	var err error
	r.Ticket, err = strconv.Atoi(path.Base(cmp.Or(e.path, strconv.Itoa(len(w.history.Tickets)))))
	if err != nil || json.Unmarshal(e.body, &r) != nil {
		return newResponse(http.StatusBadRequest, "")
	}
	w.history.Tickets = append(w.history.Tickets, r)
	if shouldFail {
		return newResponse(http.StatusInternalServerError, "")
	}
	return newResponse(http.StatusOK, fmt.Sprintf(`{"number":%d}`, r.Ticket))
}
