// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// now is the time on the clock of a shell.
var now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

// shell runs commands against objects in memory, in the namespace ops.
type shell struct {
	t      *testing.T
	client client.WithWatch
	clock  *clocktesting.FakeClock
	// input is what somebody types.
	input string
	// width is how many columns the terminal has; 0 is none.
	width int
}

// newShell returns a shell for a cluster with these objects. The functions, if any, answer
// instead of the cluster.
func newShell(t *testing.T, funcs interceptor.Funcs, objects ...client.Object) *shell {
	t.Helper()
	c := fake.NewClientBuilder().WithScheme(scheme()).WithObjects(objects...).WithStatusSubresource(
		&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{},
	).WithInterceptorFuncs(funcs).Build()
	return &shell{t: t, client: c, clock: clocktesting.NewFakeClock(now)}
}

// run runs a command, such as "list -o name", and returns what it prints and its exit code.
func (s *shell) run(command string) (out, errOut string, code int) {
	s.t.Helper()
	var stdout, stderr bytes.Buffer
	f := newFactory(genericiooptions.IOStreams{In: strings.NewReader(s.input), Out: &stdout, ErrOut: &stderr})
	f.clock = s.clock
	f.columns = func(io.Writer) int { return s.width }
	f.connect = func(*factory) (client.WithWatch, error) { return s.client, nil }
	code = runWithFactory(s.t.Context(), f, append([]string{"-n", "ops"}, strings.Fields(command)...))
	return stdout.String(), stderr.String(), code
}
