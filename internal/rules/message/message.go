// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package message is the event that providers are told: which work item, what became of
// it, and under which key. A type of provider turns an Event into the bytes that it sends.
//
// It is a rule package: it is given objects and returns values, the same for the same
// objects.
package message

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The types of events.
const (
	// TypeOverdue is the type of the event for the transition Overdue.
	TypeOverdue = "dev.workitem.overdue.v1"
	// TypeEscalated is the type of the event for the transition Escalated.
	TypeEscalated = "dev.workitem.escalated.v1"
	// TypeReminder is the type of the event for the transition Reminder.
	TypeReminder = "dev.workitem.reminder.v1"
	// TypeRepeated is the type of the event for the transition Repeated.
	TypeRepeated = "dev.workitem.repeated.v1"
	// TypeAcknowledged is the type of the event for the transition Acknowledged.
	TypeAcknowledged = "dev.workitem.acknowledged.v1"
	// TypeCleared is the type of the event for the transition Cleared.
	TypeCleared = "dev.workitem.cleared.v1"
	// TypeTest is the type of an event that a person sends to try a provider. It is about
	// no work item.
	TypeTest = "dev.workitem.test.v1"
)

// Event is a CloudEvents 1.0 event, with its fields in the order in which JSON has them.
type Event struct {
	SpecVersion string `json:"specversion"`
	// ID is the idempotency key.
	ID     string `json:"id"`
	Source string `json:"source"`
	// Type is one of the Type constants.
	Type    string `json:"type"`
	Subject string `json:"subject"`
	// Time is when the transition was committed, in RFC 3339; empty if that is not known.
	Time            string `json:"time,omitempty"`
	DataContentType string `json:"datacontenttype"`
	Data            Data   `json:"data"`
	// Text is what people are told instead of the words that follow from Data; empty if there
	// is no such text. Its first line is the headline. It is no part of the event's JSON.
	Text string `json:"-"`
}

// Data is what an Event tells of a work item.
type Data struct {
	Namespace   string `json:"namespace"`
	Name        string `json:"name"`
	UID         string `json:"uid"`
	Title       string `json:"title"`
	Description string `json:"description"`
	Assignee    string `json:"assignee"`
	Priority    string `json:"priority"`
	// DueTime is the due time that was missed, in RFC 3339. In a TypeReminder it is the one to come. In a
	// TypeCleared it is the one that the item has now, and may be empty.
	DueTime string `json:"dueTime"`
	// SnoozedUntil is the end of the snooze after which the item became overdue, in RFC 3339; empty
	// if there was none. In a TypeCleared it is the end of a snooze that goes on.
	SnoozedUntil string `json:"snoozedUntil,omitempty"`
	Transition   string `json:"transition"`
	// Occurrence counts from 1 how often the item has become overdue. In a TypeReminder it is the
	// occurrence to come.
	Occurrence int32 `json:"occurrence"`
	// EscalationLevel is the step that fired, counted from 1; 0 if none did.
	EscalationLevel int32 `json:"escalationLevel"`
	// Links are pages that help with the item.
	Links []Link `json:"links,omitempty"`
	// Reason says why the item is not overdue any more: Completed, Cancelled, Rescheduled or
	// Snoozed. Clears has the IDs of the events that do not hold any more, the oldest first. Only a
	// TypeCleared has these.
	Reason string   `json:"reason,omitempty"`
	Clears []string `json:"clears,omitempty"`
	// Acknowledges is the ID of the event whose incident somebody has taken. Only a TypeAcknowledged has
	// it.
	Acknowledges string `json:"acknowledges,omitempty"`
	// AnswerURL is the page on which whoever reads this can answer; empty if there is none.
	AnswerURL string `json:"answerURL,omitempty"`
}

// Link is a page that helps with a work item.
type Link struct {
	// Title is what the link is called; it may be empty.
	Title string `json:"title,omitempty"`
	// URL is an http or https URL.
	URL string `json:"url"`
}

// Of is the event of an intent of an item.
func Of(item *v1alpha1.WorkItem, in *v1alpha1.Intent) Event {
	due, snoozed := missed(item, in)
	ev := Event{
		SpecVersion:     "1.0",
		ID:              in.IdempotencyKey,
		Source:          "/namespaces/" + item.Namespace + "/workitems/" + item.Name,
		Type:            TypeOverdue,
		Subject:         item.Name,
		DataContentType: "application/json",
		Data: Data{
			Namespace:       item.Namespace,
			Name:            item.Name,
			UID:             string(item.UID),
			Title:           valid(item.Spec.Title),
			Description:     valid(item.Spec.Description),
			Assignee:        valid(item.Spec.Assignee),
			Priority:        string(item.Spec.Priority),
			DueTime:         stamp(due),
			SnoozedUntil:    stamp(snoozed),
			Transition:      string(in.Transition),
			Occurrence:      in.Occurrence,
			EscalationLevel: in.EscalationLevel,
			Links:           linksOf(item),
		},
	}
	switch in.Transition {
	case v1alpha1.TransitionEscalated:
		ev.Type = TypeEscalated
	case v1alpha1.TransitionReminder:
		ev.Type = TypeReminder
	case v1alpha1.TransitionRepeated:
		ev.Type = TypeRepeated
	case v1alpha1.TransitionAcknowledged:
		ev.Type = TypeAcknowledged
	case v1alpha1.TransitionCleared:
		if in.Cleared != nil {
			ev.Type, ev.Data.Reason = TypeCleared, string(in.Cleared.Reason)
		}
	case v1alpha1.TransitionOverdue:
	}
	if in.TransitionTime != nil {
		ev.Time = in.TransitionTime.UTC().Format(time.RFC3339)
	}
	return ev
}

// OfTest is the event of a test: one like those that the provider will get, which says in
// its type and in its texts that nothing is to be done.
func OfTest(provider *v1alpha1.NotificationProvider, key string, now time.Time) Event {
	at := now.UTC().Format(time.RFC3339)
	return Event{
		SpecVersion:     "1.0",
		ID:              key,
		Source:          "/namespaces/" + provider.Namespace + "/notificationproviders/" + provider.Name,
		Type:            TypeTest,
		Subject:         provider.Name,
		Time:            at,
		DataContentType: "application/json",
		Data: Data{
			Namespace: provider.Namespace, Name: provider.Name, UID: string(provider.UID),
			Title:       "Test of the notification provider " + provider.Name,
			Description: "Somebody tries whether notifications arrive. There is nothing to do.",
			Priority:    string(v1alpha1.PriorityLow), DueTime: at, Transition: "Test",
		},
	}
}

func linksOf(item *v1alpha1.WorkItem) []Link {
	var links []Link
	for _, link := range item.Spec.Links {
		links = append(links, Link{Title: valid(link.Title), URL: valid(link.URL)})
	}
	return links
}

// missed is the due time that was missed, and the end of the snooze after which that was; nil
// where there is none. For the current occurrence it is committed, and the user may have moved
// dueTime since.
func missed(item *v1alpha1.WorkItem, in *v1alpha1.Intent) (due, snoozed *metav1.Time) {
	due = item.Spec.DueTime
	over := item.Status.OverdueTime
	switch {
	case in.Transition == v1alpha1.TransitionReminder:
	case in.Transition == v1alpha1.TransitionCleared:
		if in.Cleared != nil && in.Cleared.Reason == v1alpha1.ClearSnoozed {
			snoozed = item.Spec.SnoozedUntil
		}
	case in.Occurrence != item.Status.Occurrence || over == nil:
	case due != nil && due.Before(over) && over.Equal(item.Spec.SnoozedUntil):
		snoozed = over
	default:
		due = over
	}
	return due, snoozed
}

func stamp(t *metav1.Time) string {
	if t == nil {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}

// JSON is the event in CloudEvents' JSON format. It is valid JSON whatever people wrote.
func (e Event) JSON() string {
	encoded, err := JSON(e)
	if err != nil {
		panic("encoding strings and numbers cannot fail: " + err.Error())
	}
	return encoded
}

// JSON is a value in JSON, on one line. Nothing is escaped for HTML: a body is no page, and escapes
// would make a readable title unreadable.
func JSON(value any) (string, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(value); err != nil {
		return "", fmt.Errorf("encoding JSON: %w", err)
	}
	return string(bytes.TrimRight(b.Bytes(), "\n")), nil
}

// TimeIn is the time of the event whose JSON a body is; ok is false if it has none.
func TimeIn(body string) (at time.Time, ok bool) {
	var e Event
	if json.Unmarshal([]byte(body), &e) != nil {
		return time.Time{}, false
	}
	at, err := time.Parse(time.RFC3339, e.Time)
	return at, err == nil
}

func valid(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	return string(bytes.ToValidUTF8([]byte(s), []byte("\uFFFD")))
}
