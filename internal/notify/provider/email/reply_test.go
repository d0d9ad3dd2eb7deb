// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"context"
	"net"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

// This test uses no server, because the step at which a real timeout expires depends on the load of the machine.
func TestMissingGreetingSuggestsImplicitTLS(t *testing.T) {
	t.Parallel()
	expired, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	for name, tc := range map[string]struct {
		cfg  Config
		at   step
		want bool
	}{
		"no greeting":                   {Config{TLS: StartTLS}, stepGreeting, true},
		"no greeting with implicit TLS": {Config{TLS: Implicit}, stepGreeting, false},
		"no connection":                 {Config{TLS: StartTLS}, stepConnect, false},
	} {
		sender := &Sender{cfg: tc.cfg, redactor: delivery.NewRedactor()}
		got := sender.classifyUnsent(expired, wrapStepError(tc.at, net.ErrClosed))
		if strings.Contains(got.Message, "spec.email.tls.mode: Implicit") != tc.want {
			t.Errorf("%s: got %q, want the suggestion: %t", name, got.Message, tc.want)
		}
	}
}
