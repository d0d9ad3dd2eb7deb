// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// The transitions that messages name, and PagerDuty's actions on an existing incident.
const (
	reminder    = "Reminder"
	overdue     = "Overdue"
	escalated   = "Escalated"
	repeated    = "Repeated"
	cleared     = "Cleared"
	acknowledge = "acknowledge"
	resolve     = "resolve"
)

// message is a decoded request.
type message struct {
	Request

	// item, level, committed and due are empty for acknowledge and resolve.
	item, kind     string
	level          int
	committed, due time.Time
	// reason is the cause of a Cleared to Chat, such as "Completed".
	reason string
	// key is PagerDuty's dedup_key, and channel is Slack's.
	key, channel string
	// eventID is the idempotency key of a message to Hook.
	eventID string
	// thread is the Receipt of the Slack message to which this one replies, or empty.
	thread string
	// edited is the Receipt of the Slack message that this one replaces, or empty.
	edited string
	// entry is the position in a grouped message.
	entry int
	// isAfterBackup is true if a restore has made the operator forget the delivery.
	isAfterBackup bool
}

// body has the fields of all three receivers.
type body struct {
	ID      string `json:"id"`
	Action  string `json:"event_action"`
	Key     string `json:"dedup_key"`
	Payload struct {
		Summary string `json:"summary"`
	} `json:"payload"`
	Text    string    `json:"text"`
	Channel string    `json:"channel"`
	Thread  string    `json:"thread_ts"`
	Edited  string    `json:"ts"`
	Blocks  []element `json:"blocks"`
	Time    string    `json:"time"`
	Data    struct {
		Name       string `json:"name"`
		Transition string `json:"transition"`
		Level      int    `json:"escalationLevel"`
		Due        string `json:"dueTime"`
	} `json:"data"`
}

// element is a part of a Slack message.
type element struct {
	Text     any       `json:"text"`
	Elements []element `json:"elements"`
}

// listEntries returns the headlines in a grouped message.
func listEntries(elements []element) (out []string) {
	for _, e := range elements {
		if text, _ := e.Text.(string); strings.HasPrefix(text, "\n• ") {
			out = append(out, strings.Fields(text)[1])
		}
		out = append(out, listEntries(e.Elements)...)
	}
	return out
}

func decodeRequests(requests []Request) ([]*message, error) {
	var out []*message
	for _, r := range requests {
		decoded, err := decodeRequest(r)
		if err != nil {
			return nil, err
		}
		out = append(out, decoded...)
	}
	return out, nil
}

// decodeRequest returns one message for each notification in a request.
func decodeRequest(r Request) ([]*message, error) {
	var b body
	if err := json.Unmarshal(r.Body, &b); err != nil {
		return nil, fmt.Errorf("decoding %s: %w", r.Body, err)
	}
	headlines := listEntries(b.Blocks)
	switch {
	case b.Action == acknowledge || b.Action == resolve:
		return []*message{{Request: r, key: b.Key, kind: b.Action}}, nil
	case r.Provider == Hook:
		headlines = []string{strings.Join([]string{b.Data.Name, b.Data.Transition, strconv.Itoa(b.Data.Level), b.Time, b.Data.Due, ""}, "|")}
	case len(headlines) == 0:
		headlines = []string{cmp.Or(b.Payload.Summary, b.Text)}
	}
	out := make([]*message, len(headlines))
	for i, headline := range headlines {
		out[i] = &message{Request: r, key: b.Key, channel: b.Channel, eventID: b.ID, thread: b.Thread, edited: b.Edited, entry: i}
		if err := out[i].parseHeadline(headline); err != nil {
			return nil, fmt.Errorf("decoding %s: %w", r.Body, err)
		}
	}
	return out, nil
}

func (m *message) parseHeadline(headline string) error {
	fields := strings.Split(headline, "|")
	if len(fields) != 6 {
		return fmt.Errorf("unexpected headline %q", headline)
	}
	var errs [3]error
	m.item, m.kind = fields[0], fields[1]
	m.level, errs[0] = strconv.Atoi(fields[2])
	m.committed, errs[1] = time.Parse(time.RFC3339, fields[3])
	m.due, errs[2] = time.Parse(time.RFC3339, fields[4])
	m.reason = fields[5]
	return cmp.Or(errs[:]...)
}

// isAlert reports whether a message says that its item is overdue.
func (m *message) isAlert() bool {
	return m.kind == overdue || m.kind == escalated || m.kind == repeated
}

// isTrigger reports whether a message asks for action.
func (m *message) isTrigger() bool { return m.isAlert() || m.kind == reminder }

// isCopyOf reports whether two messages are attempts to deliver the same notification. It ignores idempotency keys,
// which a restore changes.
func (m *message) isCopyOf(o *message) bool {
	return m.Provider == o.Provider && m.item == o.item && m.kind == o.kind && m.level == o.level && m.committed.Equal(o.committed)
}

// String implements fmt.Stringer.
func (m *message) String() string {
	if m.item == "" {
		return fmt.Sprintf("%s %s %s", m.Provider, m.kind, m.key)
	}
	kind := m.kind
	if m.level > 0 {
		kind += "-" + strconv.Itoa(m.level)
	}
	text := fmt.Sprintf("%s %s %s (committed %s, due %s)", m.Provider, m.item, kind, formatTime(m.committed), formatTime(m.due))
	return strings.TrimSpace(text + " " + m.key + m.channel)
}

// String summarizes the request on one line.
func (r Request) String() string {
	messages, err := decodeRequest(r)
	if err != nil {
		return err.Error()
	}
	texts := make([]string, len(messages))
	for i, m := range messages {
		texts[i] = m.String()
	}
	return strings.Join(texts, " + ")
}
