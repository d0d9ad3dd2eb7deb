// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	mediaType = "application/json"
	// maxBodyBytes is close to the outbox's payload limit. PagerDuty itself accepts 512 KB.
	maxBodyBytes = 20000
	// maxSummaryLength limits the summary, in characters.
	maxSummaryLength = 1024
)

// triggerEvent is an Events API v2 event that opens an incident.
type triggerEvent struct {
	Action   string  `json:"event_action"`
	DedupKey string  `json:"dedup_key"`
	Payload  payload `json:"payload"`
	Links    []link  `json:"links,omitempty"`
	Client   string  `json:"client"`
	// ClientURL is the incident's link, labeled with Client.
	ClientURL string `json:"client_url,omitempty"`
}

// payload holds PagerDuty's common event fields, which its rules can match on.
type payload struct {
	// Summary is the incident title, and the only field that a phone displays or reads aloud.
	Summary   string `json:"summary"`
	Source    string `json:"source"`
	Severity  string `json:"severity"`
	Timestamp string `json:"timestamp,omitempty"`
	// Group is the namespace. Class is the transition, such as Escalated.
	Group string `json:"group,omitempty"`
	Class string `json:"class,omitempty"`
	// Details is displayed to responders as a table.
	Details map[string]string `json:"custom_details"`
}

// updateEvent is an Events API v2 event that acknowledges or resolves an incident.
type updateEvent struct {
	Action   string `json:"event_action"`
	DedupKey string `json:"dedup_key"`
}

// Values of event_action.
const (
	actionTrigger     = "trigger"
	actionAcknowledge = "acknowledge"
	actionResolve     = "resolve"
)

type link struct {
	Href string `json:"href"`
	Text string `json:"text"`
}

// renderBody returns the request body for an event. PagerDuty treats all fields as plain text.
func renderBody(event message.Event, severity string) string {
	return message.Fit(event.WithBody(), maxBodyBytes, func(event message.Event) string {
		var apiEvent any = newTriggerEvent(event, severity)
		switch {
		case event.Type == message.TypeCleared && len(event.Data.Clears) > 0:
			apiEvent = updateEvent{Action: actionResolve, DedupKey: cmp.Or(event.IncidentKey, event.Data.Clears[0])}
		case event.Type == message.TypeAcknowledged && event.Data.Acknowledges != "":
			apiEvent = updateEvent{Action: actionAcknowledge, DedupKey: cmp.Or(event.IncidentKey, event.Data.Acknowledges)}
		}
		return message.MustJSON(apiEvent)
	})
}

func newTriggerEvent(event message.Event, severity string) triggerEvent {
	notice := event.Notice()
	data := event.Data
	summary := notice.Headline
	if event.Type == message.TypeTest {
		// A test pages a responder, and its incident must be resolved manually.
		summary += ". Resolve this incident; no other action is needed."
	}
	t := triggerEvent{
		Action:   actionTrigger,
		DedupKey: cmp.Or(event.IncidentKey, event.ID),
		Client:   "WorkItem operator",
		Payload: payload{
			Summary:   apiutil.Shorten(summary, maxSummaryLength),
			Source:    data.Namespace + "/" + data.Name,
			Severity:  severity,
			Timestamp: event.Time,
			Group:     data.Namespace,
			Class:     data.Transition,
			Details:   buildDetails(notice),
		},
	}
	if notice.MainLink != nil {
		t.ClientURL = notice.MainLink.URL
	}
	for _, l := range notice.Links {
		t.Links = append(t.Links, link{Href: l.URL, Text: l.Title})
	}
	return t
}

func buildDetails(notice message.Notice) map[string]string {
	details := map[string]string{}
	for _, fact := range notice.Facts {
		details[fact.Name] = fact.Value
	}
	if due := notice.DueText(); due != "" {
		details["Due"] = due
	}
	if notice.Description != "" {
		details["Description"] = notice.Description
	}
	for _, action := range notice.Actions {
		details[action.Label] = action.Command
	}
	return details
}
