// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package simulation applies random sequences of user actions, restarts and failures to the real controllers, and lets
// package oracle judge what the receivers got.
//
// The controllers are set up by controllers.Setup, with their own watches, indexes and senders. Everything around them
// is simulated in one process, on the fake clock of testing/synctest:
//
//   - store.go is the API server and the garbage collector.
//   - cache.go, client.go, queue.go and process.go are one of up to two replicas. Its cache lags behind the store.
//   - receivers.go is PagerDuty, Slack and a webhook, and tracker.go is an issue tracker.
//   - scheduler.go runs one step at a time: a watch event, a reconcile, a write, a request or a response. A seeded
//     random generator picks the step, so a seed always gives the same run. Only watch events and the controllers' own
//     timers cause reconciles.
//   - plan.go and trackerplan.go generate a sequence, actions.go applies it, and run.go judges and shrinks it.
//   - plugin.go and pages.go run the real commands and pages for a user.
//
// Such a sequence lasts minutes. A long sequence follows one item over months or years instead, and only its tracker fails:
//
//   - longplan.go generates it, and longrun.go runs it.
//   - requests.go makes a user's request through the plugin, a link or the team board, and look.go reads all views.
//   - guides_test.go has long sequences without faults or mistakes, in which no item may be Degraded.
//
// A third kind of sequence has temporary faults and no user, and checks that delivery resumes by itself. outageplan.go
// generates it, and outagerun.go runs it.
//
// There are no admission policies, leader election, clock skew, schedules or sources.
package simulation
