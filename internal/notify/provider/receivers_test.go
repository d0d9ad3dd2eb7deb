// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	sharedKey = "whsec_YSBzYW1wbGUsIG5vdCBhIHNlY3JldDogcmVwbGFjZSE="
	otherKey  = "whsec_YW5vdGhlciBzYW1wbGUsIGFuZCBubyBzZWNyZXQgZWl0aGVy"
)

// receiver is a sample from config/samples/receivers.
type receiver struct {
	file, program string
	// importCheck is a line of code that fails if the library is missing. evalFlag makes the interpreter run it.
	importCheck, evalFlag string
}

// start runs the receiver and returns its URL and its ticket directory. It skips the test if the interpreter or the
// library is missing.
func (r receiver) start(t *testing.T) (url, tickets string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), r.program, r.evalFlag, r.importCheck).CombinedOutput(); err != nil {
		prerequisite.SkipOrFailf(t, "%s cannot run %q (run make test-tools): %v\n%.300s", r.program, r.importCheck, err, out)
	}
	address, err := launch.FreeAddress(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	_, port, err := net.SplitHostPort(address)
	if err != nil {
		t.Fatal(err)
	}
	tickets = filepath.Join(t.TempDir(), "tickets")
	sample := filepath.Join("../../../config/samples/receivers", r.file)
	// Go's test cache notices a changed file only if the test process itself has accessed it.
	if _, err := os.Stat(sample); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), r.program, sample)
	cmd.Env = append(os.Environ(), "WHSEC="+sharedKey, "TICKETS="+tickets, "PORT="+port)
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	err = wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
		if err == nil {
			_ = conn.Close()
		}
		return err == nil, nil
	})
	if err != nil {
		t.Fatalf("the receiver is not listening: %v", err)
	}
	return "http://" + address + "/", tickets
}

func TestSampleReceiversDeduplicateNotifications(t *testing.T) {
	t.Parallel()
	for name, r := range map[string]receiver{
		"Flask":   {file: "receiver.py", program: cmp.Or(os.Getenv("PYTHON"), "python3"), evalFlag: "-c", importCheck: "import flask"},
		"Express": {file: "receiver.js", program: "node", evalFlag: "-e", importCheck: "require('express')"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url, tickets := r.start(t)
			p := wrappers.MakeProvider("hook", "ops").URL(url).Signed("hook", "whsec").Keyed(24 * time.Hour).Obj()
			p.Spec.Webhook.Format = v1alpha1.FormatJSON
			send := func(key, signedWith string) outcome.Result {
				event := message.NewTestEvent(p, key, time.Now())
				event.Type = message.TypeOverdue
				payload, err := provider.RenderPayload(p, event)
				if err != nil {
					t.Fatal(err)
				}
				kind, err := provider.TypeOf(p)
				if err != nil {
					t.Fatal(err)
				}
				sender, err := kind.Open(p, func(v1alpha1.SecretKeyReference) (string, error) { return signedWith, nil },
					delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)})
				if err != nil {
					t.Fatal(err)
				}
				defer sender.Close()
				return sender.Send(t.Context(), delivery.Message{Key: key, Body: []byte(payload.Body), ContentType: payload.ContentType, Time: time.Now()})
			}
			for _, step := range []struct {
				key, signedWith string
				reason          string
				tickets         int
			}{
				{"first", sharedKey, outcome.ReasonAccepted, 1},
				{"first", sharedKey, outcome.ReasonAccepted, 1},
				{"second", otherKey, outcome.ReasonUnauthorized, 1},
				{"second", otherKey + " " + sharedKey, outcome.ReasonAccepted, 2}, // During a rotation.
			} {
				got := send(step.key, step.signedWith)
				created, err := os.ReadDir(tickets)
				if err != nil {
					t.Fatal(err)
				}
				if got.Reason != step.reason || len(created) != step.tickets {
					t.Errorf("%s: %+v, and %d tickets, want %s and %d", step.key, got, len(created), step.reason, step.tickets)
				}
			}
		})
	}
}
