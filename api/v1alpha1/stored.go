// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Notifies reports whether the policy is Notify, which the formats up to f88c4f5c spell Tell.
func (p EndPolicy) Notifies() bool { return p == EndNotify || p == "Tell" }
