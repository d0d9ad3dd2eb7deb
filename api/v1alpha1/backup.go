// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// LabelNoBackup excludes an object from Velero backups. The operator sets it on outboxes and their Leases, which refer to other objects by
// UID and are therefore useless after a restore.
const LabelNoBackup = "velero.io/exclude-from-backup"

// LabelNoBackupValue is the only value of LabelNoBackup.
const LabelNoBackupValue = "true"

// LabelRestoreName marks an object that a restore has created. Velero sets it, and writes the status with a second request. A new item or
// schedule with this label waits for that status.
const LabelRestoreName = "velero.io/restore-name"

// Reasons that concern a restore.
const (
	// ReasonAwaitingRestore means that an item or a schedule with LabelRestoreName waits for its status.
	ReasonAwaitingRestore = "AwaitingRestore"
	// ReasonStatusNotRestored means that the wait ended without a status, so the object is treated as new.
	ReasonStatusNotRestored = "StatusNotRestored"
	// ReasonCopied means that the item was restored while its original still existed, and that the notification belongs to the original.
	ReasonCopied = "Copied"
)
