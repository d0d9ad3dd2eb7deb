// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import "time"

// The providers of a simulation. Each has its own receiver.
const (
	// Pager is a PagerDuty provider.
	Pager = "pager"
	// Chat is a Slack provider with Channels as its recipients and with onEnd: Tell.
	Chat = "chat"
	// Hook is a webhook provider with default settings.
	Hook = "hook"
	// Tracker is a Ticket provider with onEnd: Tell. It is not in Providers: it exists only after AddTracker or
	// AddSilentTracker.
	Tracker = "tracker"
)

// Providers lists all providers.
var Providers = []string{Pager, Chat, Hook}

// Channels maps assignees to the channels of Chat.
var Channels = map[string]string{"ada": "CADA", "bob": "CBOB"}

// DefaultChannel is the channel of Chat for all other assignees.
const DefaultChannel = "CTEAM"

// Headline is the spec.headline of Pager and Chat. It makes the oracle independent of the wording of messages.
const Headline = `event.data.name + '|' + event.data.transition + '|' + string(event.data.escalationLevel) + '|' + ` +
	`event.time + '|' + event.data.dueTime + '|' + (has(event.data.reason) ? event.data.reason : '')`

// Kind is the kind of an Action.
type Kind string

// Actions on an item.
const (
	Create Kind = "create"
	// Reschedule syncs a manifest with the due time Action.Time.
	Reschedule Kind = "sync new manifest of"
	// Reapply syncs the unchanged manifest, which has state: Active.
	Reapply Kind = "sync old manifest of"
	// Move sets the due time without the manifest, and Renew also completes the previous one. Both end a snooze.
	Move  Kind = "reschedule"
	Renew Kind = "renew"
	// UndoRenewal returns to the due time that was completed, with its snooze and its acknowledgement.
	UndoRenewal   Kind = "undo renewal of"
	Acknowledge   Kind = "acknowledge"
	Unacknowledge Kind = "unacknowledge"
	Snooze        Kind = "snooze"
	// Unsnooze ends a snooze before the due time, and removes the acknowledgement.
	Unsnooze Kind = "undo snooze of"
	Complete Kind = "complete"
	Cancel   Kind = "cancel"
	Reopen   Kind = "reopen"
	Reassign Kind = "reassign"
	Delete   Kind = "delete"
	// CompletePrevious completes the item for Action.Time, which is before its due time.
	CompletePrevious Kind = "complete previous due time of"
	// EditSteps and EditReminders replace the item's Policy.
	EditSteps     Kind = "edit steps of"
	EditReminders Kind = "edit reminders of"
	Prioritize    Kind = "set priority of"
	// ResolveByHand resolves all incidents of the item in PagerDuty.
	ResolveByHand Kind = "resolve in PagerDuty"
)

// Actions on a provider or its receiver.
const (
	Rename       Kind = "rename provider"
	Unshare      Kind = "unshare provider"
	Disconnect   Kind = "take down receiver"
	Suspend      Kind = "suspend provider"
	RemoveSecret Kind = "remove Secret of"
	// RejectResolves makes PagerDuty reject resolves permanently. After the repair, a user replays them.
	RejectResolves Kind = "reject resolves at"
	// FailRequests and FailComments make Tracker respond with 502 before it processes a request, and LoseResponses afterwards.
	FailRequests  Kind = "fail requests to"
	FailComments  Kind = "fail comments to"
	LoseResponses Kind = "lose responses of"
	// RenameRepository makes Tracker redirect. To repair that, a user sets the new URL and lists the old one in previousURLs.
	RenameRepository Kind = "rename repository of"
	// Repair undoes the actions above.
	Repair Kind = "repair provider"
	// Throttle is a response with status 429.
	Throttle Kind = "respond with 429 at"
	// Replay asks for a held or dead-lettered notification to be sent again.
	Replay Kind = "replay notification to"
)

// Settings of a provider. They precede the first item.
const (
	SetHold      Kind = "set onAmbiguous: Hold on"
	SetIgnoreEnd Kind = "set onEnd: Ignore on"
	// SetEdit makes Chat edit a message instead of replying to it.
	SetEdit Kind = "set followUps: Edit on"
	// AddTracker adds Tracker to every item and to every escalation step. It has the expressions of the Gitea sample.
	AddTracker Kind = "add a tracker"
	// AddSilentTracker is AddTracker for a provider without comments, which closes its ticket with every Cleared.
	AddSilentTracker Kind = "add a tracker without comments"
	// SetRateLimit allows one request per Action.Duration.
	SetRateLimit Kind = "set rate limit on"
	// SetGrouping collects notifications for Action.Duration.
	SetGrouping Kind = "set grouping on"
	// SetQuietHours starts at Action.Time and lasts for Action.Duration. Both are the same for all providers.
	SetQuietHours Kind = "set quiet hours on"
)

// Actions on the installation.
const (
	Start Kind = "start manager"
	Stop  Kind = "stop manager"
	Crash Kind = "crash manager"
	// StartPeer, StopPeer and CrashPeer concern one replica while another one is running.
	StartPeer Kind = "start second replica"
	StopPeer  Kind = "stop one replica"
	CrashPeer Kind = "crash one replica"
	// Freeze keeps the manager from running until Action.Time.
	Freeze Kind = "freeze manager"
	Backup Kind = "back up"
	// Restore replaces all items with those of the latest backup.
	Restore Kind = "restore"
)

// Action is something that a user or the environment did. Actions on an item happen at distinct whole seconds, before the
// manager runs in that second.
type Action struct {
	At   time.Time
	Kind Kind
	// Subject is the name of the item or the provider.
	Subject string
	// Time is the new due time, or the end of a snooze, an acknowledgement or a freeze. For Replay, it is when the
	// notification was committed. It may be zero.
	Time time.Time
	// Duration is the value of a provider's setting.
	Duration time.Duration
	// IsCritical is set for Prioritize.
	IsCritical bool
	// IsAllDay is true if Create makes an all-day item. All times of a short sequence are on the same day.
	IsAllDay bool
	// Assignee is set for Create and Reassign. For Acknowledge, it is the user who acts.
	Assignee string
	// Policy is set for Create, EditSteps and EditReminders.
	Policy Policy
	// SeenOverdue is set for Acknowledge: the missed deadline that the item's status showed, or zero if it showed none.
	SeenOverdue time.Time
}

// Policy specifies which providers an item notifies, and when.
type Policy struct {
	Notify []string
	// Reminders are lead times. Reminders go to Notify.
	Reminders   []time.Duration
	Escalations []Escalation
	// RepeatEvery is zero if there are no repeats.
	RepeatEvery time.Duration
}

// Escalation is an escalation step.
type Escalation struct {
	After  time.Duration
	Notify []string
}

// Request is a request that a receiver processed.
type Request struct {
	At       time.Time
	Provider string
	Body     []byte
	// Receipt is the ID that Chat has given the message.
	Receipt string
	// IsUnconfirmed is true if the operator cannot know that the request was processed.
	IsUnconfirmed bool
}

// History is a complete run. All lists are in chronological order.
type History struct {
	Actions  []Action
	Requests []Request
	Tickets  []TicketRequest
	// SentToTracker has the idempotency keys of the outboxes for Tracker that became Sent.
	SentToTracker []string
	Waits         []Wait
	End           time.Time
}
