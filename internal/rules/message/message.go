// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package message builds the event that is sent to providers: the work item, its transition and the idempotency key.
// Each provider type renders an Event into its own payload.
//
// This is a rule package: its functions are pure and deterministic.
package message

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Event types.
const (
	// TypeOverdue is the event type for the Overdue transition.
	TypeOverdue = "dev.workitem.overdue.v1"
	// TypeEscalated is the event type for the Escalated transition.
	TypeEscalated = "dev.workitem.escalated.v1"
	// TypeReminder is the event type for the Reminder transition.
	TypeReminder = "dev.workitem.reminder.v1"
	// TypeRepeated is the event type for the Repeated transition.
	TypeRepeated = "dev.workitem.repeated.v1"
	// TypeAcknowledged is the event type for the Acknowledged transition.
	TypeAcknowledged = "dev.workitem.acknowledged.v1"
	// TypeCleared is the event type for the Cleared transition.
	TypeCleared = "dev.workitem.cleared.v1"
	// TypeTest is the event type for a test notification that a user sends. It refers to no work item.
	TypeTest = "dev.workitem.test.v1"
)

// Event is a CloudEvents 1.0 event. The field order determines the order in the JSON.
type Event struct {
	SpecVersion string `json:"specversion"`
	// ID is the idempotency key.
	ID     string `json:"id"`
	Source string `json:"source"`
	// Type is one of the Type constants.
	Type    string `json:"type"`
	Subject string `json:"subject"`
	// Time is when the transition was committed, in RFC 3339. It is empty if unknown.
	Time            string `json:"time,omitempty"`
	DataContentType string `json:"datacontenttype"`
	Data            Data   `json:"data"`
	// Text, if set, replaces the human-readable message generated from Data. Its first line is the headline.
	Text string `json:"-"`
	// IsAcknowledged is true if the item is already acknowledged, so the message does not offer that action.
	IsAcknowledged bool `json:"-"`
	// OmitsCommands is true if the message has no kubectl commands.
	OmitsCommands bool `json:"-"`
	// ReplacesMessage is true if a follow-up replaces an earlier message, so it must repeat the item's details.
	ReplacesMessage bool `json:"-"`
	// IncidentKey identifies the incident that the event triggers, acknowledges or resolves. It is empty in a test event.
	IncidentKey string `json:"-"`

	// zone is the provider's time zone, or nil if it has none.
	zone *time.Location
	// calendar is that of the item.
	calendar deadline.Calendar
	// correctedDueTime, if set, replaces Data.DueTime in commands; see findCorrectedDueTime.
	correctedDueTime string
	// isRenewed is true if Data.DueTime is the next due time after a completion.
	isRenewed bool
	// isHandover is true for a reminder that is sent because the item has a new assignee.
	isHandover bool
	// ticket has the details that only the comment of a ticket shows.
	ticket ticketDetails
	// rowLinks are the pages of the items that a digest lists; see WithRowLinks.
	rowLinks []Link
}

// Data describes the work item of an Event.
type Data struct {
	Namespace   string `json:"namespace"`
	Name        string `json:"name"`
	UID         string `json:"uid"`
	Title       string `json:"title"`
	Description string `json:"description"`
	Assignee    string `json:"assignee"`
	Priority    string `json:"priority"`
	// DueTime is the missed due time, in RFC 3339. For TypeReminder it is the upcoming due time. For TypeCleared it
	// is the item's current due time and may be empty.
	DueTime string `json:"dueTime"`
	// SnoozedUntil is the end of the snooze after which the item became overdue, if any, in RFC 3339. For TypeCleared
	// it is the end of the active snooze.
	SnoozedUntil string `json:"snoozedUntil,omitempty"`
	Transition   string `json:"transition"`
	// Occurrence counts, from 1, how often the item has become overdue. For TypeReminder it is the upcoming
	// occurrence.
	Occurrence int32 `json:"occurrence"`
	// EscalationLevel is the 1-based escalation step that fired, or 0 if none did.
	EscalationLevel int32 `json:"escalationLevel"`
	// Links are the item's links.
	Links []Link `json:"links,omitempty"`
	// Reason is why the item is no longer overdue: Completed, Cancelled, Rescheduled or Snoozed. Clears lists the IDs
	// of the events that no longer apply, oldest first. Both are set only for TypeCleared.
	Reason string   `json:"reason,omitempty"`
	Clears []string `json:"clears,omitempty"`
	// Acknowledges is the ID of the event that was acknowledged. It is set only for TypeAcknowledged.
	Acknowledges string `json:"acknowledges,omitempty"`
	// AnswerURL is the answer link, on which the recipient can act on the item. It may be empty.
	AnswerURL string `json:"answerURL,omitempty"`
	// BoardURL is the item's page on the team board, or a list for a digest. It is empty without a board, and in a test event.
	BoardURL string `json:"boardURL,omitempty"`
	// Headline is a one-line summary for display. It is empty until Event.In is called.
	Headline string `json:"headline,omitempty"`
	// Cluster is the name of the cluster, if the manager has one.
	Cluster string `json:"cluster,omitempty"`
	// Entry is the entry of a schedule's spec.each for which the item was created, if any.
	Entry string `json:"entry,omitempty"`
	// Digest is true if the item is a summary of other items instead of a task. Its description is the list.
	Digest bool `json:"digest,omitempty"`
	// CompletedBy and CompletionNote are from the item's spec.completion. They are set only for the reason Completed.
	CompletedBy    string `json:"completedBy,omitempty"`
	CompletionNote string `json:"completionNote,omitempty"`
	// Cause is AcknowledgementEnded or Reassigned for a TypeRepeated event that repeatEvery did not cause. It is also
	// Reassigned for a TypeCleared event that only announces a new assignee in a ticket, and NotRenewed for one that announces
	// the end of an item's renewals.
	Cause string `json:"cause,omitempty"`
	// AcknowledgedBy, AcknowledgedUntil and AcknowledgementNote are from the item's spec.acknowledgement. They are set
	// only for TypeAcknowledged. AcknowledgedUntil is in RFC 3339.
	AcknowledgedBy      string `json:"acknowledgedBy,omitempty"`
	AcknowledgedUntil   string `json:"acknowledgedUntil,omitempty"`
	AcknowledgementNote string `json:"acknowledgementNote,omitempty"`
	// ShortID is derived from Event.ID, for receivers that limit the length of an idempotency key in the body.
	ShortID string `json:"shortID,omitempty"`
	// DeadlineEnded is true in a TypeCleared event if the deadline was completed, cancelled or replaced by another one. It is
	// false if the work is still open, as after a snooze.
	DeadlineEnded bool `json:"deadlineEnded,omitempty"`
	// DueDay is the day of an all-day item, such as 2027-01-15.
	DueDay string `json:"dueDay,omitempty"`
	// TimeZone is the item's IANA time zone, if it has a known one.
	TimeZone string `json:"timeZone,omitempty"`
}

// Link is a link to a page related to a work item.
type Link struct {
	// Title is the optional link text.
	Title string `json:"title,omitempty"`
	// URL is an http or https URL.
	URL string `json:"url"`
}

// NewEvent builds the event for a notification, which is one of the intents in the item's status.
func NewEvent(item *v1alpha1.WorkItem, notification *v1alpha1.Intent) Event {
	due, snoozedUntil := findReportedTimes(item, notification)
	event := Event{
		SpecVersion:     "1.0",
		ID:              notification.IdempotencyKey,
		Source:          "/namespaces/" + item.Namespace + "/workitems/" + item.Name,
		Type:            TypeOverdue, // applyTransition replaces it for the other transitions.
		Subject:         item.Name,
		Time:            apiutil.FormatTimestamp(notification.TransitionTime),
		DataContentType: "application/json",
		IsAcknowledged:  intent.IsAcknowledged(item),
		IncidentKey:     findIncidentKey(item, notification),
		Data: Data{
			Namespace:       item.Namespace,
			Name:            item.Name,
			UID:             string(item.UID),
			Title:           toValidUTF8(item.Spec.Title),
			Description:     toValidUTF8(item.Spec.Description),
			Assignee:        toValidUTF8(item.Spec.Assignee),
			Priority:        string(item.Spec.Priority),
			DueTime:         apiutil.FormatTimestamp(due),
			SnoozedUntil:    apiutil.FormatTimestamp(snoozedUntil),
			Transition:      string(notification.Transition),
			Occurrence:      notification.Occurrence,
			EscalationLevel: notification.EscalationLevel,
			Links:           convertLinks(item),
			Entry:           item.Labels[v1alpha1.LabelEntry],
			Digest:          apiutil.IsDigest(item),
			ShortID:         ShortID(notification.IdempotencyKey),
		},
	}
	applyTransition(&event, item, notification)
	event.correctedDueTime = findCorrectedDueTime(item)
	applyCalendar(&event, deadline.CalendarOf(item))
	return event
}

// findCorrectedDueTime returns the due time for the --due flag of a message's commands, or "" to use Data.DueTime.
//
// The two differ if a user changes the due time of an overdue item, for example from 3 May to 1 May. The occurrence
// continues and its events still report 3 May, but the commands must name the current due time, 1 May.
func findCorrectedDueTime(item *v1alpha1.WorkItem) string {
	due := deadline.CurrentDueTime(item)
	occurrenceStart := item.Status.OccurrenceTime
	if occurrenceStart == nil || occurrenceStart.Before(due) {
		return "" // No occurrence has started since the current due time.
	}
	return apiutil.FormatTimestamp(due) // Usually nothing was changed, and this equals Data.DueTime.
}

// ShortID returns a hash of an idempotency key as 24 hexadecimal digits. The length fits Discord's limit of 25 characters.
func ShortID(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:12])
}

// applyTransition sets the event's type and the fields that only this type has.
func applyTransition(e *Event, item *v1alpha1.WorkItem, notification *v1alpha1.Intent) {
	switch notification.Transition {
	case v1alpha1.TransitionEscalated:
		e.Type = TypeEscalated
	case v1alpha1.TransitionReminder:
		e.Type = TypeReminder
		e.isHandover = isRecordedWithHandover(item, notification)
	case v1alpha1.TransitionRepeated:
		e.Type = TypeRepeated
		e.Data.Cause = string(notification.Cause)
	case v1alpha1.TransitionAcknowledged:
		e.Type = TypeAcknowledged
		if ack := item.Spec.Acknowledgement; ack != nil {
			e.Data.AcknowledgedBy = toValidUTF8(ack.By)
			e.Data.AcknowledgementNote = toValidUTF8(ack.Note)
			e.Data.AcknowledgedUntil = apiutil.FormatTimestamp(item.AcknowledgedUntil())
		}
	case v1alpha1.TransitionCleared:
		if notification.Cleared == nil {
			return // The format fcd4b56 lacks this field. The event then keeps TypeOverdue.
		}
		e.Type = TypeCleared
		e.Data.Reason = string(notification.Cleared.Reason)
		e.Data.Cause = string(notification.Cleared.Cause)
		e.Data.DeadlineEnded = hasDeadlineEnded(item, notification)
		e.ticket = newTicketDetails(item, notification)
		if e.isSeriesEnd() {
			e.Data.Description = describeSeriesEnd(item, apiutil.TimeOf(notification.TransitionTime))
		}
		completion := findCurrentCompletion(item)
		if notification.Cleared.Reason == v1alpha1.ClearCompleted && completion != nil {
			e.Data.CompletedBy = toValidUTF8(completion.By)
			e.Data.CompletionNote = toValidUTF8(completion.Note)
			e.isRenewed = deadline.Of(item).Origin == deadline.Renewed
		}
	case v1alpha1.TransitionOverdue:
	}
}

// describeSeriesEnd replaces the item's description, so that a webhook's recipients also learn how to continue the series.
func describeSeriesEnd(item *v1alpha1.WorkItem, now time.Time) string {
	next := cmp.Or(apiutil.FormatTimestamp(deadline.DefaultNextDueTime(item, now)), "TIME")
	return "This item is renewed regularly, but was completed without a next due time, so it sends no more notifications. " +
		"To continue the series, give its manifest a later date, or run: " +
		apiutil.PluginCommand(item.Namespace, "complete "+item.Name+" --next "+next)
}

// isRecordedWithHandover reports whether the status write that added a notification also recorded the item's assignee as new.
func isRecordedWithHandover(item *v1alpha1.WorkItem, notification *v1alpha1.Intent) bool {
	if item.Status.History == nil || item.Spec.Assignee == "" {
		return false
	}
	return slices.ContainsFunc(item.Status.History.Actions, func(action v1alpha1.ActionRecord) bool {
		isHandover := action.Type == v1alpha1.ActionAssigned && action.Assignee == item.Spec.Assignee
		isFromBackup := action.Time.Before(&item.CreationTimestamp)
		return isHandover && !isFromBackup && action.RecordedTime.Equal(notification.TransitionTime)
	})
}

// hasDeadlineEnded reports whether a Cleared concerns a deadline that has ended.
func hasDeadlineEnded(item *v1alpha1.WorkItem, cleared *v1alpha1.Intent) bool {
	if cleared.Cleared.Ticket == v1alpha1.TicketClose {
		return true
	}
	if reason := cleared.Cleared.Reason; reason == v1alpha1.ClearCompleted || reason == v1alpha1.ClearCancelled {
		return true
	}
	return intent.HasDeadlineEnded(item, item.Status.Deadline, cleared)
}

// findIncidentKey returns the key of the incident that a notification concerns. A follow-up opens no incident, so it
// uses the key of the oldest notification that it updates. The key is empty if the item's status lists no such notification.
func findIncidentKey(item *v1alpha1.WorkItem, notification *v1alpha1.Intent) string {
	if !intent.IsFollowUp(notification.Transition) {
		return intent.IncidentKey(notification)
	}
	if triggers := intent.ReferencedBy(item.Status.Notifications, notification); len(triggers) > 0 {
		return intent.IncidentKey(triggers[0])
	}
	return ""
}

// findCurrentCompletion returns the completion whose author and note a message may name, or nil.
func findCurrentCompletion(item *v1alpha1.WorkItem) *v1alpha1.Completion {
	d := deadline.Of(item)
	completion := cmp.Or(d.Completion, d.Reverted)
	if d.Origin == deadline.Renewed {
		completion = d.Previous // Without a renewal, it may be from long ago.
	}
	if completion == nil {
		return nil
	}
	if isOverdueAgain := completion.Time.Before(item.Status.OccurrenceTime); isOverdueAgain {
		return nil
	}
	return completion
}

// IsFollowUp reports whether the event only updates earlier ones and needs no action.
func (e Event) IsFollowUp() bool { return e.Type == TypeCleared || e.Type == TypeAcknowledged }

func (e Event) isSeriesEnd() bool { return e.Data.Cause == string(v1alpha1.ClearNotRenewed) }

// In returns the event with its default headline, and with human-readable times in zone. nil selects the item's, or else UTC.
func (e Event) In(zone *time.Location) Event {
	e.zone = zone
	e.Data.Headline = e.defaultHeadline()
	return e
}

// NewTestEvent builds the event for a test notification. It resembles a real event, but its type and text show that no
// action is needed.
func NewTestEvent(provider *v1alpha1.NotificationProvider, key string, now time.Time) Event {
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
			Namespace:   provider.Namespace,
			Name:        provider.Name,
			UID:         string(provider.UID),
			Title:       "Notification from the provider " + provider.Name,
			Description: "This is a test notification from the WorkItem operator. No action is needed.",
			Priority:    string(v1alpha1.PriorityLow),
			DueTime:     at,
			Transition:  "Test",
			ShortID:     ShortID(key),
		},
	}
}

func convertLinks(item *v1alpha1.WorkItem) []Link {
	var links []Link
	for _, link := range item.Spec.Links {
		links = append(links, Link{Title: toValidUTF8(link.Title), URL: toValidUTF8(link.URL)})
	}
	return links
}

// findReportedTimes returns the times for Data.DueTime and Data.SnoozedUntil. Either may be nil.
func findReportedTimes(item *v1alpha1.WorkItem, notification *v1alpha1.Intent) (due, snoozedUntil *metav1.Time) {
	if notification.Transition == v1alpha1.TransitionReminder {
		return deadline.CurrentDueTime(item), nil // Nothing has been missed yet.
	}
	if notification.Transition != v1alpha1.TransitionCleared {
		return findMissedDueTime(item, notification.Occurrence)
	}
	// A Cleared event reports the item's new state, such as the date to which it was rescheduled.
	if notification.Cleared != nil && notification.Cleared.Reason == v1alpha1.ClearSnoozed {
		return deadline.CurrentDueTime(item), deadline.Of(item).SnoozeEnd
	}
	return deadline.CurrentDueTime(item), nil
}

// findMissedDueTime returns the due time that started an occurrence, and the end of the snooze that delayed the
// occurrence, if any. It prefers status.overdueTime to the spec, because a user may have changed the due time since.
func findMissedDueTime(item *v1alpha1.WorkItem, occurrence int32) (due, snoozedUntil *metav1.Time) {
	due = deadline.CurrentDueTime(item)
	overdueTime := item.Status.OverdueTime
	if occurrence != item.Status.Occurrence || overdueTime == nil {
		return due, nil // The status describes only the latest occurrence.
	}
	if due != nil && due.Before(overdueTime) && overdueTime.Equal(deadline.Of(item).SnoozeEnd) {
		return due, overdueTime // The item became overdue when its snooze ended.
	}
	if former := dueTimeBeforeMove(item); former.Before(overdueTime) {
		return former, overdueTime // The same, but a user has moved the item since, for example while its provider was missing.
	}
	return overdueTime, nil
}

// dueTimeBeforeMove returns the due time with which the latest occurrence began, or nil if no user has changed it since.
func dueTimeBeforeMove(item *v1alpha1.WorkItem) *metav1.Time {
	if item.Status.History == nil {
		return nil
	}
	for _, action := range item.Status.History.Actions {
		if action.Type == v1alpha1.ActionRescheduled && item.Status.OccurrenceTime.Before(action.RecordedTime) {
			return action.DueTime
		}
	}
	return nil
}

// JSON returns the event in the CloudEvents JSON format. The result is valid JSON for any user input.
func (e Event) JSON() string { return MustJSON(e) }

// MustJSON is like JSON, but panics on an error. Use it for values of only strings, numbers and Booleans, which cannot fail.
func MustJSON(value any) string {
	encoded, err := JSON(value)
	if err != nil {
		panic("encoding strings and numbers cannot fail: " + err.Error())
	}
	return encoded
}

// JSON encodes a value as single-line JSON. HTML escaping is disabled, because payloads are not embedded in pages and
// escapes would make titles hard to read.
func JSON(value any) (string, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(value); err != nil {
		return "", fmt.Errorf("encoding JSON: %w", err)
	}
	return string(bytes.TrimRight(b.Bytes(), "\n")), nil
}

// ParseEventTime returns the time of a JSON-encoded event. ok is false if body has no valid time.
func ParseEventTime(body string) (at time.Time, ok bool) {
	var e Event
	if err := json.Unmarshal([]byte(body), &e); err != nil {
		return time.Time{}, false
	}
	at, err := time.Parse(time.RFC3339, e.Time)
	return at, err == nil
}

func toValidUTF8(s string) string {
	return strings.ToValidUTF8(s, "\uFFFD")
}
