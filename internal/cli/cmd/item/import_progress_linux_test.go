// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"bufio"
	"context"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_CountsTheItemsInBothPhases(t *testing.T) {
	t.Parallel()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0) // It echoes what the command writes.
	if err != nil {
		t.Skipf("progress is shown only on a terminal: %v", err)
	}
	defer func() { _ = terminal.Close() }()
	lines := bufio.NewScanner(terminal)
	var s *clitest.Shell
	var isCreated, hasSecondPhase bool
	expectProgress := func(ctx context.Context, phase, count string) {
		ctx, stop := context.WithCancel(ctx)
		defer stop()
		go wait.UntilWithContext(ctx, func(context.Context) { s.Clock.Step(time.Minute) }, 10*time.Millisecond)
		for lines.Scan() {
			if strings.Contains(lines.Text(), phase) {
				break
			}
		}
		if !strings.Contains(lines.Text(), count) {
			t.Errorf("%s: got %q, want %q", phase, lines.Text(), count)
		}
	}
	s = clitest.NewShell(t, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			expectProgress(ctx, "still importing", "0 of 1")
			isCreated = true
			err := c.Create(ctx, obj, opts...)
			obj.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: cmdutil.ImportManager, Operation: metav1.ManagedFieldsOperationUpdate}})
			return err
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if isCreated {
				hasSecondPhase = true
				expectProgress(ctx, "still setting the field managers", "0 of 1")
			}
			return c.List(ctx, list, opts...)
		},
	})
	f := cmdutil.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(rentSheet), Out: io.Discard, ErrOut: terminal})
	f.Clock = s.Clock
	f.NewClient = func(*cmdutil.Factory) (client.WithWatch, error) { return s.Client, nil }
	if code := cli.RunWithFactory(t.Context(), f, strings.Fields(importInZone+" -n ops")); code != cmdutil.ExitOK {
		t.Errorf("got the exit code %d, want 0", code)
	}
	if !hasSecondPhase {
		t.Error("got no list after the write, want one for the field managers")
	}
}
