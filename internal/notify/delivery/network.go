// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import "net/url"

// Network is how the senders of a process reach their receivers. The zero Network is direct,
// and closes what a Guard closes by default.
type Network struct {
	// Guard decides which addresses may be reached; nil denies all that a Guard denies by
	// default.
	Guard *Guard
	// Proxy stands before receivers that are called by HTTP; nil stands before none.
	Proxy Proxy
	// UserAgent is the product that calls.
	UserAgent string
}

// Proxy gives the HTTP proxy through which a URL is called; nil if it is called directly.
type Proxy func(target *url.URL) *url.URL
