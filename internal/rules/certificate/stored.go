// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import "time"

// ExactCappingLifetime is CappingLifetime without the tolerance, for the stored presets of the format a163f13e. Another result would
// give their finished items a new date.
func ExactCappingLifetime(chainData, caData []byte) (lifetime time.Duration, ok bool) {
	return longestLifetime(listCappingCAs(chainData, caData, 0))
}
