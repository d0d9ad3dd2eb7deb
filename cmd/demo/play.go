// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

const (
	// dueIn is how far in the future the samples are due.
	dueIn = 5 * time.Second
	// patience is the timeout for all notifications.
	patience = 90 * time.Second
	// quiet is the time without writes after which reconciliation counts as finished.
	quiet = 3 * time.Second
)

// play is the scripted demo.
func play(ctx context.Context) (err error) {
	s, err := newStage(ctx)
	if err != nil {
		return err
	}
	defer func() {
		if closed := s.close(); err == nil {
			err = closed
		}
	}()
	mailServer, err := channels.StartMailServer(ctx, channels.NoTLS)
	if err != nil {
		return err
	}
	defer mailServer.Close()
	ops := webhook(s.receiver.Endpoint("/ops", deliverytest.IETF, nil), "webhook")
	pager := webhook(s.receiver.Endpoint("/pager", deliverytest.None, nil), "pager")
	posts, mails := chat(s.receiver), mailbox(mailServer)
	if err := s.startManager(ctx); err != nil {
		return err
	}
	all := []channel{ops, pager, posts, mails}
	facts := s.watch(ctx, all...)
	defer facts.stop()
	if err := s.apply(ctx, mailServer, time.Now().Add(dueIn+time.Second).Truncate(time.Second)); err != nil {
		return err
	}
	s.out.say("\nWhat happens, as the API server and those who are told see it:")
	if _, _, err := s.settled(ctx, facts); err != nil {
		return err
	}
	if err := s.show(ctx); err != nil {
		return err
	}
	items, expected, err := s.complete(ctx, facts)
	if err != nil {
		return err
	}
	if err := s.heard(ops, posts, mails); err != nil {
		return err
	}
	return s.judge(ctx, facts, items, expected, all)
}

// judge compares the received notifications with the expected ones, and then runs secondPass.
func (s *stage) judge(ctx context.Context, facts *facts, items, expected int, all []channel) error {
	calls, effects, different := count(all)
	repeated, err := s.secondPass(ctx, facts, all)
	if err != nil {
		return err
	}
	s.out.say("\ndemo: %d items, %d calls, %d effects, %d repeated on the second pass", items, calls, effects, repeated)
	if calls != expected || effects != expected || different != expected || repeated != 0 {
		return fmt.Errorf("each of %d notifications should have arrived once, and no more: %d calls, %d effects, %d different ones, %d repeated",
			expected, calls, effects, different, repeated)
	}
	return nil
}

// settled waits until every item is overdue or done, and every notification has
// ended. It counts the items and the notifications that there must be.
func (s *stage) settled(ctx context.Context, facts *facts) (items, notifications int, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		list := &v1alpha1.WorkItemList{}
		if err := s.client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return 0, 0, fmt.Errorf("listing the items: %w", err)
		}
		notifications, done := progress(list.Items)
		if done {
			return len(list.Items), notifications, facts.quiet(ctx, quiet)
		}
		select {
		case <-ctx.Done():
			return 0, 0, errors.New("not every notification ended in time; the manager's log is bin/manager.log")
		case <-facts.changed:
		}
	}
}

// progress counts the notifications that the items specify, and reports whether all have finished. For a completed
// item it counts the recorded ones.
func progress(items []v1alpha1.WorkItem) (notifications int, done bool) {
	done = true
	for i := range items {
		item := &items[i]
		wanted := len(item.Spec.Notify)
		for _, step := range item.Spec.Escalations {
			wanted += len(step.Notify)
		}
		if !lifecycle.IsActive(item) {
			done = done && string(item.Status.Phase) == string(item.Spec.State)
			wanted = len(item.Status.Notifications)
		}
		notifications += wanted
		ended := 0
		for _, in := range item.Status.Notifications {
			if !lifecycle.IsPending(in.Phase) {
				ended++
			}
		}
		done = done && ended == wanted
	}
	return notifications, done
}

// show prints what kubectl prints.
func (s *stage) show(ctx context.Context) error {
	for _, kind := range []string{"wi", "nob", "np", "leases"} {
		if err := s.kubectl(ctx, nil, "-n", namespace, "get", kind); err != nil {
			return err
		}
	}
	return nil
}

// secondPass restarts the manager on the same data. The new process has no in-memory state and must find nothing to
// do.
func (s *stage) secondPass(ctx context.Context, facts *facts, all []channel) (int, error) {
	before, _, _ := count(all)
	s.out.say("\nStopping the manager, and starting a new one over the same data.")
	if err := s.stopManager(); err != nil {
		return 0, err
	}
	written := facts.count()
	if err := s.startManager(ctx); err != nil {
		return 0, err
	}
	// The new manager is ready and its caches are synced, so it now reconciles every object again.
	if err := facts.quiet(ctx, 2*quiet); err != nil {
		return 0, err
	}
	calls, _, _ := count(all)
	s.out.say("The second pass wrote %d objects and made %d calls.", facts.count()-written, calls-before)
	return calls - before, nil
}
