// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

const (
	// keyPrefix marks a symmetric Standard Webhooks key.
	keyPrefix = "whsec_"
	// minKeyBytes and maxKeyBytes are the key lengths that the specification allows.
	minKeyBytes, maxKeyBytes = 24, 64
	// maxKeys allows two active keys during a rotation.
	maxKeys = 2
)

// ParseSigningKeys parses the value of a signing Secret: one or two whitespace-separated Standard Webhooks keys, each
// whsec_ followed by 24 to 64 base64-encoded bytes. Errors never include the value.
func ParseSigningKeys(value string) ([]string, error) {
	keys := strings.Fields(value)
	if len(keys) == 0 || len(keys) > maxKeys {
		return nil, fmt.Errorf("parsing the signing keys: expected one or two keys, got %d", len(keys))
	}
	for i, key := range keys {
		if err := checkKey(key); err != nil {
			return nil, fmt.Errorf("parsing signing key %d of %d: %w", i+1, len(keys), err)
		}
	}
	return keys, nil
}

func checkKey(key string) error {
	encoded, ok := strings.CutPrefix(key, keyPrefix)
	if !ok {
		return errors.New("the key must start with " + keyPrefix)
	}
	secret, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return errors.New("the text after " + keyPrefix + " is not valid base64")
	}
	if len(secret) < minKeyBytes || len(secret) > maxKeyBytes {
		return fmt.Errorf("the key has %d bytes, but must have %d to %d", len(secret), minKeyBytes, maxKeyBytes)
	}
	return nil
}

// signer computes the signature header of a message.
type signer []*standardwebhooks.Webhook

func newSigner(keys []string) (signer, error) {
	if len(keys) == 0 {
		return nil, nil
	}
	if _, err := ParseSigningKeys(strings.Join(keys, " ")); err != nil {
		return nil, err
	}
	var s signer
	for i, key := range keys {
		hook, err := standardwebhooks.NewWebhook(key)
		if err != nil {
			return nil, fmt.Errorf("using signing key %d: invalid key", i+1)
		}
		s = append(s, hook)
	}
	return s, nil
}

// sign returns one signature per key, separated by spaces, or "" if there are no keys.
func (s signer) sign(msg delivery.Message) (string, error) {
	signatures := make([]string, 0, len(s))
	for _, hook := range s {
		signature, err := hook.Sign(msg.Key, msg.Time, msg.Body)
		if err != nil {
			return "", fmt.Errorf("signing: %w", err)
		}
		signatures = append(signatures, signature)
	}
	return strings.Join(signatures, " "), nil
}
