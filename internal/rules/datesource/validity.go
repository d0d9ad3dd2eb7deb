// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"slices"
	"time"

	"cel.dev/cel-go/common/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

// readObjectValidity returns the validity of the certificate in a TLS Secret, or in the status of a cert-manager Certificate.
// isSettled is false if the certificate is missing, or if cert-manager reports that it is not the requested one or has expired.
func readObjectValidity(content map[string]any) (validity certificate.Validity, isSettled bool) {
	data, _ := content["data"].(map[string]any)
	if chain, isSecret := data["tls.crt"].(string); isSecret {
		bundle, _ := decodeBundle(types.String(chain)) // After an error, the bundle is empty, which is an error too.
		validity, err := certificate.ReadValidity(bundle)
		return validity, err == nil
	}
	status, _ := content["status"].(map[string]any)
	validity = certificate.Validity{Start: parseStatusTime(status["notBefore"]), Expiry: parseStatusTime(status["notAfter"])}
	if validity.Start.IsZero() || validity.Expiry.IsZero() {
		return validity, false
	}
	conditions, _ := status["conditions"].([]any)
	return validity, !slices.ContainsFunc(conditions, isNotReady)
}

// parseStatusTime returns the zero time for a value that is missing or invalid.
func parseStatusTime(value any) time.Time {
	text, _ := value.(string)
	at, _ := time.Parse(time.RFC3339, text)
	return at.UTC()
}

func isNotReady(value any) bool {
	condition, _ := value.(map[string]any)
	if condition["reason"] == "WindowError" {
		return false // The certificate is valid, and is renewed outside its windows.
	}
	return condition["type"] == "Ready" && condition["status"] != "True"
}
