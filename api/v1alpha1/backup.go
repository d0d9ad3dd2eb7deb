// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// LabelNoBackup excludes an object from Velero backups. The operator sets it on outboxes and their Leases, which refer to other objects by
// UID and are therefore useless after a restore.
const LabelNoBackup = "velero.io/exclude-from-backup"

// LabelNoBackupValue is the only value of LabelNoBackup.
const LabelNoBackupValue = "true"
