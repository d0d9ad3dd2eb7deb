// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pemtest

import (
	"strings"
	"testing"
	"time"
)

func TestKeyIsFoundInEveryEncodingAndOffset(t *testing.T) {
	t.Parallel()
	certificate, key := NewCertificate(t, "shop", time.Unix(1, 0))
	for offset := range 9 {
		text := strings.Repeat(" ", offset) + key
		for depth := range 3 {
			if !HasKey(text, key) {
				t.Errorf("the key is not found at offset %d after %d encodings", offset, depth)
			}
			text = strings.Repeat(" ", offset/3) + EncodeBase64(text)
		}
	}
	if HasKey(certificate, key) {
		t.Error("the key is found in its certificate")
	}
}
