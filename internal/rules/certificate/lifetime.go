// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import "time"

// Validity is the period in which a certificate is valid.
type Validity struct {
	Start  time.Time `json:"start"`
	Expiry time.Time `json:"expiry"`
}

// ReadValidity returns the validity of the server's own certificate in a PEM chain.
func ReadValidity(data []byte) (Validity, error) {
	chain, err := readBundle(data)
	if err != nil {
		return Validity{}, err
	}
	own := findEndOfChain(chain)
	return Validity{Start: own.start, Expiry: own.expiry}, nil
}

// Lifetime returns how long the server's own certificate in a PEM chain is valid, from its start to its expiry.
func Lifetime(data []byte) (time.Duration, error) {
	validity, err := ReadValidity(data)
	return validity.Expiry.Sub(validity.Start), err
}
