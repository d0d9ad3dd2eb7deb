// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providerhealth decides from the results of requests when a provider is paused, probed and healthy again.
//
// Each replica keeps one State per provider. Observe and ObservePeer return the next State, and State.Admission
// returns which requests may be sent. Enough failures move a provider from Healthy to Paused. When the pause expires,
// it is Probing, and the result of one request makes it Healthy or Paused again. A pause that the provider asked for
// with Retry-After needs no probe. A configuration change resets the counters and ends the pause.
//
// To change when a provider is paused or for how long, edit the table in policy.go. Rate limiting is separate; see
// package ratelimit.
package providerhealth
