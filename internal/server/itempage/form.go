// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"crypto/hmac"
	"crypto/rand"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxFormBytes limits the request body. It allows for a name and a note of maximum length in any script.
const maxFormBytes = 64 << 10

// isCrossSite reports whether the request's headers show that a page of another site submitted the form. If the headers
// name no site, the result is false. Such a request still needs a valid seal.
func isCrossSite(req *http.Request) bool {
	if site := req.Header.Get("Sec-Fetch-Site"); site != "" {
		return site != "same-origin" && site != "none" // "none" means that the user started the request, not a page.
	}
	// Older browsers send Origin but not Sec-Fetch-Site. The origin "null" has to pass, because browsers send it for this
	// server's own form, whose page has the referrer policy no-referrer.
	origin := req.Header.Get("Origin")
	if origin == "" || origin == "null" {
		return false
	}
	u, err := url.Parse(origin)
	return err != nil || u.Host != req.Host
}

// sealState returns the seal of a form, a hidden field with the format GENERATION.PHASE.SECONDS.NONCE.SIGNATURE. The seal records
// which state of the item the page showed, and when the page was opened. The nonce tells two users of one link apart. Because of
// the signature, a client can neither edit the seal nor use the seal of another actor.
func sealState(state itemState, openedAt time.Time, who actor) string {
	payload := fmt.Sprintf("%d.%s.%d.%s", state.generation, state.phase, openedAt.Unix(), rand.Text())
	return payload + "." + who.sign(payload)
}

// unsealState decodes a seal from sealState. The seal records neither the occurrence nor whether the item was
// acknowledged. ok is false if the seal is malformed or was not issued to this actor.
func unsealState(seal string, who actor) (state itemState, openedAt time.Time, ok bool) {
	payload, ok := verifySeal(seal, who)
	if !ok {
		return itemState{}, time.Time{}, false
	}
	parts := strings.Split(payload, ".") // GENERATION.PHASE.SECONDS, and the nonce.
	if len(parts) < 3 {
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
	state = itemState{generation: generation, phase: v1alpha1.WorkItemPhase(parts[1])}
	return state, time.Unix(seconds, 0), true
}

// verifySeal returns a seal without its signature. ok is false if the signature is not the one for this actor.
func verifySeal(seal string, who actor) (payload string, ok bool) {
	payload, signature, found := strings.CutLast(seal, ".")
	if !found || !hmac.Equal([]byte(signature), []byte(who.sign(payload))) {
		return "", false
	}
	return payload, true
}

// parseTimeZone returns the time zone that the browser sent, or the server's time zone if the name is missing or invalid.
func parseTimeZone(name string) *time.Location {
	const maxLength = 64
	if name == "" || len(name) > maxLength { // LoadLocation would return UTC for an empty name.
		return time.Local
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.Local
	}
	return zone
}
