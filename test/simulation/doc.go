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
// Each sequence enables a random subset of the features and draws from a few groups of actions, so that it can reach deep
// combinations. The tests report how often each check applied, and fail if one never did.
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
// classes_test.go runs the short sequences again with each item's settings in a class, which classes.go edits and deletes.
//
// Further tests check what users see:
//
//   - degraded_test.go compares an item's Degraded condition with its outboxes.
//   - views_test.go renders the commands and pages for a tenth of the sequences, with permission to read all providers. They
//     must agree with the dispatcher's cause for each wait.
//
// oracle_test.go shows that the oracle can fail. plant_test.go plants one fault at a time in the requests of short sequences
// that pass, and each must be reported unless tolerance_test.go has a reason.
//
// The oracle accepts a delay of two minutes, so make test-simulation also runs the reference model in
// internal/rules/lifecycle, which checks the exact minute of each notification.
//
// The oracle ignores a ticket whose creation lost its response or followed a restored backup. It ignores one that changed
// after that backup until the next update. A provider without comments may close the ticket of a moved or snoozed item.
//
// A provider keeps its settings throughout a sequence, apart from the URL of a renamed repository.
package simulation
