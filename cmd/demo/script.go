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
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

const (
	// dueIn is how far in the future the samples are due.
	dueIn = 5 * time.Second
	// deliveryTimeout is the timeout for all notifications.
	deliveryTimeout = 90 * time.Second
	// idlePeriod is the time without writes after which reconciliation counts as finished.
	idlePeriod = 3 * time.Second
)

// runScript runs the scripted demo.
func runScript(ctx context.Context) (err error) {
	s, err := newEnvironment(ctx)
	if err != nil {
		return err
	}
	defer func() {
		if closed := s.close(); err == nil {
			err = closed
		}
	}()
	raced, err := s.runRace(ctx)
	if err != nil {
		return err
	}
	return s.runSamples(ctx, raced)
}

// runSamples sends the notifications of the samples, restarts the manager and prints the totals. raced is the channel
// of the race, which no later manager may notify again.
func (s *environment) runSamples(ctx context.Context, raced channel) error {
	callsInRace, _, _ := countMessages([]channel{raced})
	mailServer, err := channels.StartMailServer(ctx, channels.NoTLS)
	if err != nil {
		return err
	}
	defer mailServer.Close()
	ops := newWebhookChannel(s.receiver.Endpoint("/ops", deliverytest.IETF, nil), "webhook")
	pager := newWebhookChannel(s.receiver.Endpoint("/pager", deliverytest.None, nil), "pager")
	workspace, postMessage := newWorkspace(s.receiver)
	posts := newSlackChannel(workspace, postMessage)
	mails := newMailChannel(mailServer)
	if err := s.startManager(ctx); err != nil {
		return err
	}
	sampled := []channel{ops, pager, posts, mails}
	mon := s.watch(ctx, messagesOnly, sampled...)
	defer mon.stop()
	s.out.printLine("\n3. The items in config/samples and one more become overdue, and notify webhooks, mock Slack and mock SMTP.")
	due := time.Now().Add(dueIn + time.Second).Truncate(time.Second)
	if err := s.applySamples(ctx, mailServer, due); err != nil {
		return err
	}
	if _, _, err := s.waitForDelivery(ctx, mon); err != nil {
		return err
	}
	items, expected, err := s.completeItem(ctx, mon, due)
	if err != nil {
		return err
	}
	if err := s.kubectl(ctx, "-n", namespace, "get", "workitems.workitem.dev"); err != nil {
		return err
	}
	if err := s.saveMessages(ops, posts, mails); err != nil {
		return err
	}
	all := append([]channel{raced}, sampled...)
	repeated, err := s.restartManager(ctx, mon, all)
	if err != nil {
		return err
	}
	calls, effects, _ := countMessages(all)
	items++ // The item of the race is in another namespace.
	if calls == effects+1 {
		s.out.printLine("\nThere is one more call than effects because of the lost response in step 2. The operator repeated\n" +
			"that request with the same idempotency key, and the receiver discarded the duplicate.")
	}
	// Scripts parse this line, so its format must not change.
	s.out.printLine("\ndemo: %d items, %d calls, %d effects, %d repeated on the second pass", items, calls, effects, repeated)
	if repeated != 0 {
		return fmt.Errorf("expected no request after the restart, got %d", repeated)
	}
	if callsNow, _, _ := countMessages([]channel{raced}); callsNow != callsInRace {
		return fmt.Errorf("expected no request about %s after the race, got %d", raceItem, callsNow-callsInRace)
	}
	return checkSentOnce(sampled, expected)
}

// waitForDelivery waits until every item is overdue or finished and no notification is pending. It returns the number
// of items and of expected notifications.
func (s *environment) waitForDelivery(ctx context.Context, mon *monitor) (items, notifications int, err error) {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	for {
		list := &v1alpha1.WorkItemList{}
		if err := s.client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return 0, 0, fmt.Errorf("listing the items: %w", err)
		}
		notifications, done := checkProgress(list.Items)
		if done {
			return len(list.Items), notifications, errors.Join(checkHealthy(list.Items), mon.waitForIdle(ctx, idlePeriod))
		}
		select {
		case <-ctx.Done():
			return 0, 0, errors.New("timed out waiting for notifications; see bin/manager.log")
		case <-mon.changed:
		}
	}
}

// checkProgress counts the notifications that the items specify, and reports whether all have finished. For a
// completed item it counts the recorded ones.
func checkProgress(items []v1alpha1.WorkItem) (notifications int, done bool) {
	done = true
	for i := range items {
		item := &items[i]
		wanted := len(item.Settings().Notify)
		for _, step := range item.Settings().Escalations {
			wanted += len(step.Notify)
		}
		if !deadline.Of(item).IsActive() {
			if string(item.Status.Phase) != string(deadline.Wanted(item)) {
				done = false // The controller has not committed the state yet.
			}
			wanted = len(item.Status.Notifications)
		}
		notifications += wanted
		ended := 0
		for _, in := range item.Status.Notifications {
			if !intent.IsPending(in.Phase) {
				ended++
			}
		}
		if ended != wanted {
			done = false
		}
	}
	return notifications, done
}

// restartManager restarts the manager on the same data and returns the number of repeated requests. The new process
// has no in-memory state and must find nothing to do.
func (s *environment) restartManager(ctx context.Context, mon *monitor, all []channel) (int, error) {
	before, _, _ := countMessages(all)
	s.out.printLine("\n4. The manager restarts and reconciles every item again.")
	if err := s.stopManager(); err != nil {
		return 0, err
	}
	written := mon.countEvents()
	if err := s.startManager(ctx); err != nil {
		return 0, err
	}
	// The new manager is ready and its caches are synced, so it now reconciles every object again.
	if err := mon.waitForIdle(ctx, 2*idlePeriod); err != nil {
		return 0, err
	}
	calls, _, _ := countMessages(all)
	s.out.printLine("  It wrote %d objects and sent %d notifications.", mon.countEvents()-written, calls-before)
	return calls - before, nil
}
