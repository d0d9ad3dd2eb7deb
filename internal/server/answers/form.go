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
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxForm is how many bytes a form has at most: a note in any script, and a name.
const maxForm = 64 << 10

// fromElsewhere tells whether a page of another site sent a form. Pages here have the policy no-referrer, with
// which browsers send "null" as the origin. Browsers that do not say which site sent a form have to bring the
// seal of a page.
func fromElsewhere(req *http.Request) bool {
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

// seal is what a form sends back: what the page showed, and when.
func seal(saw sight, now time.Time, g signedlink.Grant, keys signedlink.Keys) string {
	words := strconv.FormatInt(saw.generation, 10) + "." + string(saw.phase) + "." + strconv.FormatInt(now.Unix(), 10)
	return words + "." + g.Seal(words, keys)
}

// unseal reads a seal; ok is false if it is not one of this link.
func unseal(text string, g signedlink.Grant, keys signedlink.Keys) (saw sight, opened time.Time, ok bool) {
	at := strings.LastIndexByte(text, '.')
	if at < 0 || !hmac.Equal([]byte(text[at+1:]), []byte(g.Seal(text[:at], keys))) {
		return sight{}, time.Time{}, false
	}
	parts := strings.Split(text[:at], ".")
	generation, err := strconv.ParseInt(parts[0], 10, 64)
	if err != nil || len(parts) != 3 {
		return sight{}, time.Time{}, false
	}
	seconds, err := strconv.ParseInt(parts[2], 10, 64)
	return sight{generation: generation, phase: v1alpha1.WorkItemPhase(parts[1]), occurrence: g.Occurrence}, time.Unix(seconds, 0), err == nil
}

// zoneIn is the time zone that a browser names, or else that of this process.
func zoneIn(name string) *time.Location {
	const longest = 64
	if name == "" || len(name) > longest {
		return time.Local
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.Local
	}
	return zone
}

// formFor is the form of an item.
func formFor(item *v1alpha1.WorkItem, now time.Time, g signedlink.Grant, keys signedlink.Keys) *ui.Form {
	f := &ui.Form{Seal: seal(sightOf(item, now), now, g, keys)}
	for _, s := range snoozes {
		until := s.end(now, time.Local)
		if !lifecycle.CanSnooze(item, until) {
			continue
		}
		shown := ui.Snooze{Value: s.value, Label: s.label}
		if s.zoned {
			shown.Zone, _ = until.Local().Zone()
		}
		f.Snoozes = append(f.Snoozes, shown)
	}
	return f
}
