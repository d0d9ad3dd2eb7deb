// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	// mediaType is that of every body.
	mediaType = "application/json"
	// maxBodyBytes is the longest body in bytes: an outbox holds little more, and PagerDuty takes 512 KB.
	maxBodyBytes = 20000
	// maxSummaryLength is the longest summary in characters.
	maxSummaryLength = 1024
)

// triggerEvent is an event of the Events API v2 that opens an incident.
type triggerEvent struct {
	Action   string  `json:"event_action"`
	DedupKey string  `json:"dedup_key"`
	Payload  payload `json:"payload"`
	Links    []link  `json:"links,omitempty"`
	Client   string  `json:"client"`
	// ClientURL is the page that the incident links to under the name of the client.
	ClientURL string `json:"client_url,omitempty"`
}

// payload has the fields that PagerDuty knows from every tool. Its rules can ask for them.
type payload struct {
	// Summary is the title of the incident, and all that a phone shows or reads out.
	Summary   string `json:"summary"`
	Source    string `json:"source"`
	Severity  string `json:"severity"`
	Timestamp string `json:"timestamp,omitempty"`
	// Group is the namespace, and Class what has happened, such as Escalated.
	Group string `json:"group,omitempty"`
	Class string `json:"class,omitempty"`
	// Details is a table for people.
	Details map[string]string `json:"custom_details"`
}

// updateEvent is an event of the Events API v2 that acknowledges or resolves an incident.
type updateEvent struct {
	Action   string `json:"event_action"`
	DedupKey string `json:"dedup_key"`
}

// The Actions of a change.
const (
	actionAcknowledge = "acknowledge"
	actionResolve     = "resolve"
)

type link struct {
	Href string `json:"href"`
	Text string `json:"text"`
}

// renderBody is the body that tells of an event. All in it is plain text to PagerDuty.
func renderBody(event message.Event, severity string) string {
	return message.Fit(event, maxBodyBytes, func(event message.Event) string {
		var apiEvent any = newTriggerEvent(event, severity)
		switch {
		case event.Type == message.TypeCleared && len(event.Data.Clears) > 0:
			apiEvent = updateEvent{Action: actionResolve, DedupKey: event.Data.Clears[0]}
		case event.Type == message.TypeAcknowledged && event.Data.Acknowledges != "":
			apiEvent = updateEvent{Action: actionAcknowledge, DedupKey: event.Data.Acknowledges}
		}
		body, err := message.JSON(apiEvent)
		if err != nil {
			panic("encoding strings cannot fail: " + err.Error())
		}
		return body
	})
}

func newTriggerEvent(event message.Event, severity string) triggerEvent {
	notice, data := event.Notice(), event.Data
	summary := notice.Headline
	if event.Type == message.TypeTest {
		// It rings somebody, and stays open until a person acts.
		summary += ". Resolve this incident: there is nothing else to do."
	}
	t := triggerEvent{
		Action: "trigger", DedupKey: event.ID, Client: "WorkItem operator", ClientURL: notice.AnswerURL,
		Payload: payload{
			Summary: truncate(summary, maxSummaryLength), Source: data.Namespace + "/" + data.Name, Severity: severity,
			Timestamp: event.Time, Group: data.Namespace, Class: data.Transition, Details: buildDetails(notice),
		},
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
	for _, action := range notice.Answers {
		details[action.Does] = action.Command
	}
	return details
}

// truncate is the beginning of a text, of at most n characters.
func truncate(text string, n int) string {
	if characters := []rune(text); len(characters) > n {
		return string(characters[:n-1]) + "…"
	}
	return text
}
