// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaderelection_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
)

const electionName = "test"

// fakeLockServer stores the leader election record that the replicas share.
type fakeLockServer struct {
	// name is the election name. It defaults to electionName.
	name    string
	mu      sync.Mutex
	record  *resourcelock.LeaderElectionRecord
	version int
}

// fakeLock is one replica's client for a fakeLockServer.
type fakeLock struct {
	server *fakeLockServer
	name   string
	// outage, if set, handles all requests in place of the server.
	outage func(ctx context.Context) error
	// version is the record version last read or written.
	version int
}

var _ resourcelock.Interface = &fakeLock{}

// refuseConnection and hangUntilTimeout simulate two kinds of outage.
func refuseConnection(context.Context) error { return errors.New("connection refused") }

func hangUntilTimeout(ctx context.Context) error {
	bounded, stop := context.WithTimeout(ctx, leaderelection.RenewDeadline/2)
	defer stop()
	<-bounded.Done()
	return bounded.Err()
}

func (l *fakeLock) setOutage(outage func(context.Context) error) {
	l.server.mu.Lock()
	defer l.server.mu.Unlock()
	l.outage = outage
}

// do runs request, unless there is an outage.
func (l *fakeLock) do(ctx context.Context, request func() error) error {
	l.server.mu.Lock()
	outage := l.outage
	l.server.mu.Unlock()
	if outage != nil {
		return outage(ctx)
	}
	l.server.mu.Lock()
	defer l.server.mu.Unlock()
	return request()
}

var leases = schema.GroupResource{Group: "coordination.k8s.io", Resource: "leases"}

// Get implements resourcelock.Interface.
func (l *fakeLock) Get(ctx context.Context) (record *resourcelock.LeaderElectionRecord, raw []byte, err error) {
	err = l.do(ctx, func() error {
		if l.server.record == nil {
			return apierrors.NewNotFound(leases, "election")
		}
		found := *l.server.record
		record, l.version = &found, l.server.version
		raw, err = json.Marshal(found)
		return err
	})
	return record, raw, err
}

// Create implements resourcelock.Interface.
func (l *fakeLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.do(ctx, func() error {
		if l.server.record != nil {
			return apierrors.NewAlreadyExists(leases, "election")
		}
		l.write(record)
		return nil
	})
}

// Update implements resourcelock.Interface.
func (l *fakeLock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.do(ctx, func() error {
		if l.version != l.server.version {
			return apierrors.NewConflict(leases, "election", errors.New("it has changed"))
		}
		l.write(record)
		return nil
	})
}

func (l *fakeLock) write(record resourcelock.LeaderElectionRecord) {
	l.server.version++
	l.server.record, l.version = &record, l.server.version
}

// RecordEvent implements resourcelock.Interface.
func (l *fakeLock) RecordEvent(string) {}

// Identity implements resourcelock.Interface.
func (l *fakeLock) Identity() string { return l.name }

// Describe implements resourcelock.Interface.
func (l *fakeLock) Describe() string { return "the test's election" }

// replica is a participant in an election.
type replica struct {
	*fakeLock
	*leaderelection.Election
	stop  context.CancelFunc
	ended chan struct{}
}

// join starts a replica that runs until the test ends.
func (s *fakeLockServer) join(t *testing.T, name string) *replica {
	t.Helper()
	l := &fakeLock{server: s, name: name}
	election, err := leaderelection.New(cmp.Or(s.name, electionName), l, logr.Discard())
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	r := &replica{fakeLock: l, Election: election, stop: stop, ended: make(chan struct{})}
	go func() {
		defer close(r.ended)
		if err := election.Start(ctx); err != nil {
			t.Error(err)
		}
	}()
	return r
}

// wantLeaders waits for the given duration and then checks that exactly the named replicas are leaders.
func wantLeaders(t *testing.T, after time.Duration, all []*replica, want ...string) {
	t.Helper()
	time.Sleep(after)
	synctest.Wait()
	var got []string
	for _, r := range all {
		if r.IsLeader() {
			got = append(got, r.name)
		}
	}
	if !slices.Equal(got, want) {
		t.Fatalf("leaders are %v, want %v", got, want)
	}
}

// Upper bounds for leadership changes.
const (
	// acquireTimeout bounds acquiring a free lock. It is also the timeout of a hanging request.
	acquireTimeout = 5 * time.Second
	// failoverTimeout bounds taking over a lock that is no longer renewed. The other replicas need one retry to observe
	// the last renewal, and another to acquire the lock after it expires.
	failoverTimeout = 15*time.Second + 2*acquireTimeout
)

func TestLeaderReacquiresLostLock(t *testing.T) {
	t.Parallel()
	for name, outage := range map[string]func(context.Context) error{"refused": refuseConnection, "hanging": hangUntilTimeout} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				only := (&fakeLockServer{}).join(t, "a")
				all := []*replica{only}
				for range 3 {
					wantLeaders(t, 2*acquireTimeout, all, "a")
					only.setOutage(outage)
					wantLeaders(t, time.Minute, all)
					only.setOutage(nil)
				}
				wantLeaders(t, 2*acquireTimeout, all, "a")
			})
		})
	}
}

func TestFailoverWhenLeaderIsPartitioned(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &fakeLockServer{}
		a := s.join(t, "a")
		wantLeaders(t, time.Second, []*replica{a}, "a")
		b := s.join(t, "b")
		all := []*replica{a, b}
		wantLeaders(t, time.Minute, all, "a")
		a.setOutage(refuseConnection)
		wantLeaders(t, failoverTimeout, all, "b")
		a.setOutage(nil)
		wantLeaders(t, time.Minute, all, "b")
		b.stop()
		<-b.ended
		wantLeaders(t, acquireTimeout, all, "a")
	})
}

// masterStatus returns the value of leader_election_master_status for an election.
func masterStatus(t *testing.T, election string) float64 {
	t.Helper()
	families, err := crmetrics.Registry.Gather()
	if err != nil {
		t.Fatal("reading metrics:", err)
	}
	for _, family := range families {
		if family.GetName() != "leader_election_master_status" {
			continue
		}
		for _, metric := range family.GetMetric() {
			if metric.GetLabel()[0].GetValue() == election {
				return metric.GetGauge().GetValue()
			}
		}
	}
	t.Fatal("no leader metric for election", election)
	return 0
}

func TestLeaderMetricTracksEachTerm(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const name = "measured"
		leader := (&fakeLockServer{name: name}).join(t, "a")
		all := []*replica{leader}
		for range 2 {
			wantLeaders(t, 2*acquireTimeout, all, "a")
			if got := masterStatus(t, name); got != 1 {
				t.Errorf("leader's metric is %v, want 1", got)
			}
			leader.setOutage(refuseConnection)
			wantLeaders(t, time.Minute, all)
			if got := masterStatus(t, name); got != 0 {
				t.Errorf("former leader's metric is %v, want 0", got)
			}
			leader.setOutage(nil)
		}
	})
}

func TestEachTermEnqueuesAllObjects(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		leader := (&fakeLockServer{}).join(t, "a")
		queue := priorityqueue.New[reconcile.Request]("test")
		defer queue.ShutDown()
		request := func(name string) reconcile.Request {
			return reconcile.Request{Namespace: "ops", Name: name}
		}
		all := []reconcile.Request{request("a"), request("b")}
		enqueueAll := func(context.Context, workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			queue.AddWithOpts(priorityqueue.AddOpts{}, all...)
		}
		if err := leader.TermSource(enqueueAll).Start(t.Context(), queue); err != nil {
			t.Fatal(err)
		}
		var done []string
		reconciler := leader.LeaderOnly(reconcile.Func(func(_ context.Context, req reconcile.Request) (reconcile.Result, error) {
			done = append(done, req.Name)
			return reconcile.Result{}, nil
		}))
		work := func(after time.Duration, want ...string) {
			t.Helper()
			time.Sleep(after)
			synctest.Wait()
			done = nil
			for queue.Len() > 0 {
				req, _ := queue.Get()
				if _, err := reconciler.Reconcile(t.Context(), req); err != nil {
					t.Fatal(err)
				}
				queue.Done(req)
			}
			if fmt.Sprint(done) != fmt.Sprint(want) {
				t.Fatalf("reconciled %v, want %v", done, want)
			}
		}
		work(acquireTimeout, "a", "b")
		leader.setOutage(refuseConnection)
		time.Sleep(time.Minute)
		queue.Add(request("b")) // The item becomes due while there is no leader.
		work(time.Second)
		leader.setOutage(nil)
		work(2*acquireTimeout, "a", "b")
		work(time.Hour)
	})
}
