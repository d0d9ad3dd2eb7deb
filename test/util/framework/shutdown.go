// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"errors"
	"strings"

	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// ExpectCleanShutdownDuring stops the manager while a matching request is pending, and fails the test if the
// manager logs an error. trigger must cause that request.
func (m *Manager) ExpectCleanShutdownDuring(request wire.Match, trigger func()) {
	m.env.T.Helper()
	pending := m.Wire.Inject(request, 0, wire.HoldUntil(wire.NewGate()))
	trigger()
	m.env.Await("the request is pending", pending.WaitHits(m.env.Within(Soon), 1))
	m.Stop()
	// The Event recorder can log after the manager has stopped.
	m.env.Eventually("the cancellation is logged", Soon, func() error {
		if !strings.Contains(m.journal.String(), context.Canceled.Error()) {
			return errors.New("no log line mentions it")
		}
		return nil
	})
	if lines := m.ErrorLog(); len(lines) > 0 {
		m.env.T.Errorf("%s logged errors: %v", m.Name, lines)
	}
}
