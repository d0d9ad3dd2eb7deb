// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

const receiversFile = "receivers.yaml"

// receiverState is what the tracker and Slack held at the end of a recording. The stored receipts refer to it.
type receiverState struct {
	TrackerURL    string          `json:"trackerURL"`
	CommentingURL string          `json:"commentingURL,omitempty"`
	Issues        []issue         `json:"issues"`
	Posts         []channels.Post `json:"posts"`
}

func (s *services) readState() receiverState {
	state := receiverState{
		TrackerURL:    s.endpoints[ticketProvider].URL(),
		CommentingURL: s.endpoints[commentingProvider].URL(),
		Issues:        s.tracker.list(),
	}
	s.workspace.Change(func() { state.Posts = slices.Clone(s.workspace.Channels[0].Posts) })
	return state
}

func (s *services) restoreState(state receiverState) {
	s.tracker.restore(state.Issues)
	s.workspace.Change(func() { s.workspace.Channels[0].Posts = state.Posts })
}

// receiptReplacements returns pairs of a recorded suffix and today's. The receipt of a ticket identifies the tracker's URL,
// whose port differs in each run.
func (s *services) receiptReplacements(recorded receiverState) []string {
	current := s.readState()
	return []string{
		formatReceiptSuffix(recorded.TrackerURL), formatReceiptSuffix(current.TrackerURL),
		formatReceiptSuffix(recorded.CommentingURL), formatReceiptSuffix(current.CommentingURL),
	}
}

// formatReceiptSuffix returns how the releases identify a tracker's URL in the receipt of a ticket. It must not call the
// operator's code: if that computed another suffix, stored receipts would stop matching and the test would not notice.
func formatReceiptSuffix(url string) string {
	sum := sha256.Sum256([]byte(strings.TrimPrefix(url, "http://")))
	return fmt.Sprintf("@%x", sum[:4])
}
