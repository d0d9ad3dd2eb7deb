// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

// Names are the names under which the CLI, the board, the metrics and the item's conditions show a cause. Those packages
// import this one, so the values are defined here. What each value means to a user is documented there.
type Names struct {
	Notice   Notice
	Obstacle Obstacle
	Finding  Finding
	// Unresolved is the reason of the IncidentUnresolved condition, if the cause alone justifies one.
	Unresolved string
}

// Notice is what list and the board show for a cause; see diagnosis.Notice.
type Notice string

// The notices of causes.
const (
	NoticeWaiting   Notice = "Waiting"
	NoticeSuspended Notice = "Suspended"
	NoticeQuiet     Notice = "Quiet"
	NoticePending   Notice = "Pending"
	NoticeRetrying  Notice = "Retrying"
	NoticeNotDue    Notice = "NotDue"
)

// Obstacle is the reason label of the metrics for a cause; see diagnosis.Obstacle. It is empty if the notification is
// not due.
type Obstacle string

// The obstacles of causes.
const (
	ObstacleRefused           Obstacle = "OutboxRefused"
	ObstacleProviderNotFound  Obstacle = "ProviderNotFound"
	ObstacleProviderSuspended Obstacle = "ProviderSuspended"
	ObstacleProviderNotReady  Obstacle = "ProviderNotReady"
	ObstacleQuietHours        Obstacle = "QuietHours"
	ObstacleAttemptFailed     Obstacle = "AttemptFailed"
	ObstaclePending           Obstacle = "Pending"
	ObstacleRateLimited       Obstacle = "RateLimited"
	ObstacleGrouping          Obstacle = "Grouping"
)

// Finding is the state that explain shows for a cause; see explain.State. It is one of the constants below or a
// condition reason.
type Finding string

// The findings that are specific to explain.
const (
	FindingSnoozed         Finding = "Snoozed"
	FindingExpected        Finding = "Expected"
	FindingBackingOff      Finding = "BackingOff"
	FindingThrottled       Finding = "Throttled"
	FindingBreakerOpen     Finding = "BreakerOpen"
	FindingWaitingForGroup Finding = "WaitingForGroup"
	FindingSlotsFull       Finding = "SlotsFull"
)
