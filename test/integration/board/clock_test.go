// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/transport"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// clockOffsetVariable makes the test binary run as the plugin. The plugin's own binary has no way to change its clock, and a board
// in the test's process could not have its own time zone.
const clockOffsetVariable = "TEST_PLUGIN_CLOCK_OFFSET"

func runPlugin(offset time.Duration) int {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	f := cmdutil.NewFactory(genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr})
	f.Clock = framework.OffsetClock{Offset: offset}
	return cli.RunWithFactory(ctx, f, os.Args[1:])
}

// startAt moves the clock, and starts a board at a new URL and a manager. Both have their shipped accounts.
func (s *site) startAt(at time.Time, options ...framework.ManagerOption) *framework.Manager {
	s.T.Helper()
	s.Clock.Step(at.Sub(s.Clock.Now()))
	s.T.Setenv(clockOffsetVariable, time.Until(at).String())
	s.plugin = os.Args[0]
	s.url = "http://" + s.FreeAddress()
	s.startReplica(s.url)
	return s.StartManager(append(options, framework.WithBoardURL(s.url), runAs("workitem-operator"))...)
}

// runAs makes a manager use a ServiceAccount of the installation.
func runAs(account string) framework.ManagerOption {
	user := transport.ImpersonationConfig{UserName: "system:serviceaccount:" + system + ":" + account}
	return framework.Prepare(func(m *framework.Manager) {
		m.Above = func(next, _ http.RoundTripper) http.RoundTripper {
			return transport.NewImpersonatingRoundTripper(user, next)
		}
	})
}
