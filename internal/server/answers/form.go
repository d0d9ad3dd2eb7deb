// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"crypto/hmac"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxFormBytes limits the request body. It allows for a name and a note of maximum length in any script.
const maxFormBytes = 64 << 10

// isCrossSite reports whether a form was submitted from another site. The page sets the referrer policy no-referrer,
// under which browsers send "null" as the origin. Requests that do not identify their site are accepted here; they
// still need a valid seal.
func isCrossSite(req *http.Request) bool {
	if site := req.Header.Get("Sec-Fetch-Site"); site != "" {
		return site != "same-origin" && site != "none"
	}
	origin := req.Header.Get("Origin")
	if origin == "" || origin == "null" {
		return false
	}
	u, err := url.Parse(origin)
	return err != nil || u.Host != req.Host
}

// sealState returns the signed value of the form field "seal", which records the state that the page showed and when.
func sealState(state itemState, now time.Time, who actor) string {
	payload := strconv.FormatInt(state.generation, 10) + "." + string(state.phase) + "." + strconv.FormatInt(now.Unix(), 10)
	return payload + "." + who.Seal(payload, who.keys)
}

// unsealState verifies and parses a seal. ok is false if the seal was not issued to this actor.
func unsealState(text string, who actor) (state itemState, openedAt time.Time, ok bool) {
	dot := strings.LastIndexByte(text, '.')
	if dot < 0 {
		return itemState{}, time.Time{}, false
	}
	payload, signature := text[:dot], text[dot+1:]
	expected := who.Seal(payload, who.keys)
	if !hmac.Equal([]byte(signature), []byte(expected)) {
		return itemState{}, time.Time{}, false
	}
	parts := strings.Split(payload, ".") // GENERATION.PHASE.SECONDS
	if len(parts) != 3 {
		return itemState{}, time.Time{}, false
	}
	generation, err := strconv.ParseInt(parts[0], 10, 64)
	if err != nil {
		return itemState{}, time.Time{}, false
	}
	seconds, err := strconv.ParseInt(parts[2], 10, 64)
	if err != nil {
		return itemState{}, time.Time{}, false
	}
	state = itemState{generation: generation, phase: v1alpha1.WorkItemPhase(parts[1]), occurrence: who.Occurrence}
	return state, time.Unix(seconds, 0), true
}

// parseTimeZone returns the time zone that the browser sent, or the local time zone if the name is missing or invalid.
func parseTimeZone(name string) *time.Location {
	const maxLength = 64
	if name == "" || len(name) > maxLength {
		return time.Local
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.Local
	}
	return zone
}

// buildForm returns the form for an item, with the actions that the link currently permits.
func (h *handler) buildForm(item *v1alpha1.WorkItem, now time.Time, who actor) *ui.Form {
	state := observeState(item, now)
	f := &ui.Form{
		Seal:          sealState(state, now, who),
		NextDate:      buildNextDateField(item, now),
		CanUndoSnooze: canUndoSnooze(item, who, now),
	}
	if findScope(item, who, now) != scopeAll {
		return f
	}
	f.CanRelease = canRelease(item, who, now)
	f.AcknowledgeFor = datetime.DescribePeriod(h.acknowledgeFor)
	if h.acknowledgeFor == 24*time.Hour {
		f.AcknowledgeFor = "24 hours" // "1 day" could mean until midnight.
	}
	f.Snoozes, f.LateSnoozes = listSnoozes(item, now)
	return f
}
