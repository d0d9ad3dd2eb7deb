// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// OAuth2Parameter is a value in a token request.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=1024
type OAuth2Parameter string

// OAuth2TLS configures TLS for the token endpoint.
// +kubebuilder:validation:MinProperties=1
type OAuth2TLS struct {
	// caSecretRef references a PEM-encoded CA bundle for verifying the token endpoint's certificate.
	// Defaults to the system CAs.
	// +optional
	CASecretRef *SecretKeyReference `json:"caSecretRef,omitempty"`

	// serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
	// against it. Defaults to the host that the operator connects to.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-A-Za-z0-9_.]+$')`,message="serverName must be a host name without a port, such as server.example.com"
	ServerName string `json:"serverName,omitempty"`
}

// OAuth2 configures the OAuth 2.0 client credentials grant.
type OAuth2 struct {
	// clientID is the OAuth 2.0 client ID.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ClientID string `json:"clientID,omitempty"`

	// clientSecretFrom reads the client secret from a Secret.
	// +required
	ClientSecretFrom SecretSource `json:"clientSecretFrom,omitzero"`

	// tokenURL is the URL of the token endpoint. The operator's blocked address ranges also apply to
	// it.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort() == '' || int(url(self).getPort()) < 65536) && !self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="tokenURL must be an http or https URL without user information or a fragment, for example https://login.example.com/oauth2/token"
	TokenURL string `json:"tokenURL,omitempty"`

	// scopes lists up to 32 scopes to request.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Scopes []OAuth2Parameter `json:"scopes,omitempty"`

	// endpointParams contains up to 32 additional parameters for the token request, such as audience.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	EndpointParams map[string]OAuth2Parameter `json:"endpointParams,omitempty"`

	// tls configures TLS for the token endpoint. The TLS settings of the receiver do not apply to it.
	// +optional
	TLS *OAuth2TLS `json:"tls,omitempty"`
}
