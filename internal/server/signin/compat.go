// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

// legacyLoginCookie is where release 4 keeps a browser's only unfinished sign-in. It is only read, so that a sign-in
// can finish after the upgrade. Remove it when upgrades from release 4 are no longer supported.
const legacyLoginCookie = "workitem-login"
