// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

// legacyLoginCookie is where version 2d021a5c keeps a browser's only unfinished sign-in. It is only read, so that a sign-in
// can finish after the upgrade. Remove it when upgrades from 2d021a5c are no longer supported.
const legacyLoginCookie = "workitem-login"
