// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package clitest

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
)

// GetItem reads a WorkItem in the namespace ops.
func (s *Shell) GetItem(name string) *v1alpha1.WorkItem {
	s.t.Helper()
	item := &v1alpha1.WorkItem{}
	if err := s.Client.Get(s.t.Context(), client.ObjectKey{Namespace: "ops", Name: name}, item); err != nil {
		s.t.Fatal(err)
	}
	return item
}

// NewShellFromStage returns a Shell with the objects and the current time of a stage.
func NewShellFromStage(t *testing.T, s *stage.Stage, funcs interceptor.Funcs) *Shell {
	t.Helper()
	objects := []client.Object{s.Item}
	for i := range s.Providers {
		objects = append(objects, &s.Providers[i])
	}
	for i := range s.Outboxes {
		objects = append(objects, &s.Outboxes[i])
	}
	for i := range s.Leases {
		objects = append(objects, &s.Leases[i])
	}
	sh := NewShell(t, funcs)
	sh.Clock.SetTime(s.Now)
	sh.Client = fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(objects...).WithStatusSubresource(
		&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{},
	).WithIndex(&corev1.Event{}, "involvedObject.kind", func(obj client.Object) []string {
		return []string{obj.(*corev1.Event).InvolvedObject.Kind}
	}).WithIndex(&corev1.Event{}, "involvedObject.uid", func(obj client.Object) []string {
		return []string{string(obj.(*corev1.Event).InvolvedObject.UID)}
	}).WithIndex(&coordinationv1.Lease{}, "metadata.name", func(obj client.Object) []string {
		return []string{obj.GetName()}
	}).WithReturnManagedFields().WithInterceptorFuncs(funcs).Build()
	return sh
}

// newScheme returns a scheme for one fake client, which may add kinds to it. It has only the API groups that the commands
// use, because the client builds a REST mapper for the whole scheme on every write.
func newScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(v1alpha1.AddToScheme, corev1.AddToScheme, coordinationv1.AddToScheme,
		authenticationv1.AddToScheme, appsv1.AddToScheme)
	utilruntime.Must(builder.AddToScheme(scheme))
	return scheme
}

// Now is the initial time of a Shell's clock.
var Now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

// Shell runs commands against a fake client in the namespace ops.
type Shell struct {
	t      *testing.T
	Client client.WithWatch
	Clock  *clocktesting.FakeClock
	// Input is the standard input of each command.
	Input string
	// Width is the terminal width in columns; 0 means no terminal.
	Width int
}

// NewShell returns a Shell whose client contains objects. funcs can intercept its requests.
func NewShell(t *testing.T, funcs interceptor.Funcs, objects ...client.Object) *Shell {
	t.Helper()
	c := fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(objects...).WithStatusSubresource(
		&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{},
	).WithInterceptorFuncs(funcs).Build()
	return &Shell{t: t, Client: c, Clock: clocktesting.NewFakeClock(Now)}
}

// Run runs a command line, such as "list -o name", and returns its output and exit code.
func (s *Shell) Run(command string) (out, errOut string, code int) {
	s.t.Helper()
	return s.RunArgs(strings.Fields(command)...)
}

// RunArgs is like Run, for arguments that are empty or contain spaces.
func (s *Shell) RunArgs(args ...string) (out, errOut string, code int) {
	s.t.Helper()
	var stdout, stderr bytes.Buffer
	f := cmdutil.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(s.Input), Out: &stdout, ErrOut: &stderr})
	f.Clock = s.Clock
	f.TerminalWidth = func(io.Writer) int { return s.Width }
	f.NewClient = func(*cmdutil.Factory) (client.WithWatch, error) { return s.Client, nil }
	code = cli.RunWithFactory(s.t.Context(), f, append([]string{"-n", "ops"}, args...))
	return stdout.String(), stderr.String(), code
}
