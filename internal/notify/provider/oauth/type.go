// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"net/url"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ListSecrets returns the Secret keys that the settings refer to. spec may be nil.
func ListSecrets(spec *v1alpha1.OAuth2) []v1alpha1.SecretKeyReference {
	if spec == nil {
		return nil
	}
	refs := []v1alpha1.SecretKeyReference{spec.ClientSecretFrom.SecretKeyRef}
	if spec.TLS != nil && spec.TLS.CASecretRef != nil {
		refs = append(refs, *spec.TLS.CASecretRef)
	}
	return refs
}

// LoadConfig resolves the settings at a field of the provider's spec. It returns nil if spec is nil.
func LoadConfig(field string, spec *v1alpha1.OAuth2, secret func(v1alpha1.SecretKeyReference) (string, error)) (*Config, error) {
	if spec == nil {
		return nil, nil
	}
	clientSecret, err := secret(spec.ClientSecretFrom.SecretKeyRef)
	if err != nil {
		return nil, err
	}
	cfg := &Config{
		Field:          field,
		ClientID:       spec.ClientID,
		ClientSecret:   strings.TrimSpace(clientSecret),
		TokenURL:       spec.TokenURL,
		EndpointParams: url.Values{},
	}
	for _, scope := range spec.Scopes {
		cfg.Scopes = append(cfg.Scopes, string(scope))
	}
	for name, value := range spec.EndpointParams {
		cfg.EndpointParams.Set(name, string(value))
	}
	if spec.TLS == nil {
		return cfg, nil
	}
	cfg.ServerName = spec.TLS.ServerName
	if ref := spec.TLS.CASecretRef; ref != nil {
		bundle, err := secret(*ref)
		if err != nil {
			return nil, err
		}
		cfg.CABundle = []byte(bundle)
	}
	return cfg, nil
}
