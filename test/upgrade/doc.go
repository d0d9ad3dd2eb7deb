// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package upgrade tests that this version takes over the objects of every stored format, and that a rolling upgrade from the
// previous release and a rollback to it lose and repeat nothing. No older manager runs.
//
// testdata has a directory for each format, named after its commit. It holds the objects as
// they were stored when the manager of that commit was killed. TestRecord produces it: it builds
// the manager and the plugin of the commit and runs them against that commit's CRDs, with
// receivers that accept, reject, fail or never respond, until there is an object in every phase.
// TestFixturesCoverTheStoredFeatures lists what else a recording must contain. From 2d021a5c on, it also has
// the tickets and Slack messages that the receivers held. testdata/imports has the files that were imported.
// A directory with a suffix holds the few objects of one case in stored_test.go. To add a format, record it and append it to formats:
//
//	go test ./test/upgrade -run TestRecord -record COMMIT
//
// Tests write the objects directly to etcd, which preserves the UIDs that idempotency keys,
// outbox names and owner references contain. Only the addresses of the receivers change, the part
// of a ticket's receipt that identifies the address, and the durations of Leases.
// Timestamps are also part of names, keys and digests, so they stay too, and the manager's
// clock starts at the time of the recording.
package upgrade
