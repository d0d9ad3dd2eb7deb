// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

//go:embed race.yaml
var raceYAML string

// The namespace and the item in race.yaml.
const (
	raceNamespace = "race"
	raceItem      = "pay-invoice"
)

// race has two managers compete for one overdue item, whose receiver then drops a response.
type race struct {
	*environment

	replicas []*replica
	endpoint *deliverytest.Endpoint
	// transition is the write that marks the item Overdue, and claim is the one that creates the Lease of its outbox.
	transition, claim *contest
	// drop makes the receiver close the connection of the first request.
	drop *wire.Gate
}

// runRace runs the race and returns the channel of its receiver. It returns an error unless the item had one effect.
func (s *environment) runRace(ctx context.Context) (_ channel, err error) {
	r := &race{environment: s, drop: wire.NewGate()}
	defer func() { err = errors.Join(err, r.stopReplicas()) }()
	lostResponse := deliverytest.Response{Effect: true, Hold: r.drop.Opened(), Drop: true}
	r.endpoint = s.receiver.Endpoint("/billing", deliverytest.IETF, deliverytest.Always(lostResponse))
	for _, name := range []string{"manager-a", "manager-b"} {
		started, err := s.startReplica(ctx, name)
		if err != nil {
			return channel{}, err
		}
		r.replicas = append(r.replicas, started)
	}
	r.transition = newContest(isTransition, r.replicas)
	r.claim = newContest(wire.Is("create", "leases"), r.replicas)
	if err := r.run(ctx); err != nil {
		return channel{}, err
	}
	return r.receiverChannel(), nil
}

func (r *race) receiverChannel() channel { return newWebhookChannel(r.endpoint, "billing") }

// isTransition reports whether a request writes the phase Overdue.
func isTransition(req *wire.Request) bool {
	if !req.IsWrite() || req.Resource != "workitems/status" {
		return false
	}
	return wire.BodyHas(`"phase":"Overdue"`)(req)
}

func (r *race) stopReplicas() error {
	r.drop.Open() // A graceful shutdown would wait for a request that is still held.
	var errs []error
	for _, started := range r.replicas {
		errs = append(errs, started.close())
	}
	return errors.Join(errs...)
}

func (r *race) run(ctx context.Context) error {
	ctx, stop := context.WithTimeoutCause(ctx, deliveryTimeout, errors.New("timed out; see bin/manager-a.log and bin/manager-b.log"))
	defer stop()
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	go r.watchRequests(ctx, fail)

	r.out.printLine("\n1. Two managers race for the overdue item %s. A proxy delays each write until both have sent it.", raceItem)
	if err := r.createItem(ctx); err != nil {
		return err
	}
	if _, err := r.showContest(ctx, r.transition, "transition", "marks the item Overdue"); err != nil {
		return err
	}
	holder, err := r.showContest(ctx, r.claim, "claim", "creates the notification's Lease")
	if err != nil {
		return err
	}

	r.out.printLine("\n2. The receiver accepts the request and drops the response. The retry waits for the Lease to expire.")
	if err := r.dropResponse(ctx, holder); err != nil {
		return err
	}
	if err := r.showRequest(ctx, 1); err != nil {
		return err
	}
	if err := r.showRequest(ctx, 2); err != nil {
		return err
	}
	return r.showResult(ctx)
}

// watchRequests ends the race as soon as the receiver gets a request that it should not get. The step that is running
// would otherwise wait for its timeout, and report no cause.
func (r *race) watchRequests(ctx context.Context, fail context.CancelCauseFunc) {
	_ = r.endpoint.WaitFor(ctx, func(calls []deliverytest.Call) bool { // An error means that the race has ended.
		err := checkRequests(calls, r.claim.isReleased())
		if err != nil {
			fail(err)
		}
		return err != nil
	})
}

func (r *race) createItem(ctx context.Context) error {
	due := time.Now().Add(-time.Minute).UTC().Format(time.RFC3339)
	values := map[string]string{"URL": r.endpoint.URL(), "DUE": `"` + due + `"`}
	manifests := os.Expand(raceYAML, func(name string) string { return values[name] })
	return r.applyManifests(ctx, raceNamespace, manifests)
}

// showContest runs a contest, prints the API server's responses and returns the write that it accepted.
func (r *race) showContest(ctx context.Context, c *contest, label, action string) (entry, error) {
	entries, err := c.run(ctx)
	if err != nil {
		return entry{}, fmt.Errorf("racing for the %s: %w", label, err)
	}
	slices.SortFunc(entries, func(a, b entry) int { return a.request.Code - b.request.Code })
	winner, loser := entries[0], entries[1]
	if winner.request.Code >= http.StatusMultipleChoices || loser.request.Code != http.StatusConflict {
		return entry{}, fmt.Errorf("racing for the %s: expected one success and one conflict, got %s and %s",
			label, formatStatus(winner.request.Code), formatStatus(loser.request.Code))
	}
	r.out.printEntry(label, "%s wins and %s: %s", winner.replica.Name(), action, formatStatus(winner.request.Code))
	r.out.printEntry(label, "%s loses, its write is rejected: %s", loser.replica.Name(), formatStatus(loser.request.Code))
	return winner, nil
}

// dropResponse keeps the first request in progress until the Lease's holder writes again, normally to renew the Lease.
// That leaves the other manager time to send a request too, if the Lease does not stop it.
func (r *race) dropResponse(ctx context.Context, holder entry) error {
	isLater := func(req *wire.Request) bool { return req.Time.After(holder.request.Time) }
	isProgress := func(req *wire.Request) bool {
		return req.Resource == "leases" || req.Resource == "notificationoutboxes/status"
	}
	if _, err := holder.replica.awaitResponse(ctx, wire.Match(wire.AnyWrite).And(isLater).And(isProgress)); err != nil {
		return fmt.Errorf("waiting for %s to renew its Lease: %w", holder.replica.Name(), context.Cause(ctx))
	}
	r.drop.Open()
	return nil
}

// showRequest waits until the nth request has ended, and prints the receiver's record of it.
func (r *race) showRequest(ctx context.Context, n int) error {
	hasEnded := func(calls []deliverytest.Call) bool { return len(calls) >= n && !calls[n-1].EndTime.IsZero() }
	if err := r.endpoint.WaitFor(ctx, hasEnded); err != nil {
		return fmt.Errorf("waiting for request %d: %w", n, context.Cause(ctx))
	}
	call := r.endpoint.Calls()[n-1]
	response := "none, the connection was closed"
	if call.Status != 0 {
		response = formatStatus(call.Status)
	}
	if call.Replayed {
		response += ", recognized as a duplicate"
	}
	r.out.printEntry(fmt.Sprint("request ", n), "Idempotency-Key: %s", call.WireKey)
	r.out.printEntry(fmt.Sprint("response ", n), "%s; effects so far: %d", response, r.endpoint.Effects())
	return nil
}

// showResult prints and checks what the outbox and the receiver have recorded at the end.
func (r *race) showResult(ctx context.Context) error {
	ob, err := r.awaitOutbox(ctx)
	if err != nil {
		return err
	}
	var attempts []string
	for _, attempt := range ob.Status.History {
		attempts = append(attempts, fmt.Sprintf("%s by %s", attempt.Outcome, r.findReplicaName(attempt.Holder)))
	}
	r.out.printEntry("outbox", "%s, %s. Attempts: %s", ob.Status.Phase, ob.Status.Guarantee, strings.Join(attempts, ", then "))
	calls, effects, keys := countMessages([]channel{r.receiverChannel()})
	r.out.printEntry("receiver", "requests: %d, keys: %d, effects: %d", calls, keys, effects)
	if err := checkRequests(r.endpoint.Calls(), r.claim.isReleased()); err != nil {
		return err
	}
	return checkResult(&ob.Status, effects)
}

// awaitOutbox waits until the item reports the outcome of its notification, and returns the outbox.
func (r *race) awaitOutbox(ctx context.Context) (*v1alpha1.NotificationOutbox, error) {
	item := &v1alpha1.WorkItem{}
	isReported := func(ctx context.Context) (bool, error) {
		if err := r.client.Get(ctx, client.ObjectKey{Namespace: raceNamespace, Name: raceItem}, item); err != nil {
			return false, err
		}
		if n := len(item.Status.Notifications); n != 1 {
			return false, fmt.Errorf("expected one notification, got %d", n)
		}
		return !intent.IsPending(item.Status.Notifications[0].Phase), nil
	}
	if err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, isReported); err != nil {
		return nil, fmt.Errorf("waiting for the outcome: %w", cmp.Or(context.Cause(ctx), err))
	}
	ob := &v1alpha1.NotificationOutbox{}
	key := client.ObjectKey{Namespace: raceNamespace, Name: item.Status.Notifications[0].OutboxName}
	if err := r.client.Get(ctx, key, ob); err != nil {
		return nil, fmt.Errorf("reading the outbox: %w", err)
	}
	return ob, nil
}

// findReplicaName returns the name of the replica with an identity, or the identity if there is none.
func (r *race) findReplicaName(identity string) string {
	for _, candidate := range r.replicas {
		if candidate.Identity() == identity {
			return candidate.Name()
		}
	}
	return identity
}

func formatStatus(code int) string { return fmt.Sprint(code, " ", http.StatusText(code)) }
