// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderEmail sends email through an SMTP server.
const ProviderEmail ProviderType = "Email"

// EmailTLSMode is the encryption mode for the connection to an SMTP server.
// +kubebuilder:validation:Enum=StartTLS;Implicit;None
type EmailTLSMode string

// TLS modes.
const (
	// EmailStartTLS upgrades a plaintext connection with STARTTLS, as on port 587. Delivery fails if
	// the server does not support it.
	EmailStartTLS EmailTLSMode = "StartTLS"
	// EmailImplicitTLS encrypts from the first byte, as on port 465.
	EmailImplicitTLS EmailTLSMode = "Implicit"
	// EmailNoTLS never encrypts, as on port 25 of a server in the cluster.
	EmailNoTLS EmailTLSMode = "None"
)

// EmailTLS configures TLS for the connection to an SMTP server.
// +kubebuilder:validation:MinProperties=1
type EmailTLS struct {
	// mode is StartTLS (upgrade the connection with STARTTLS), Implicit (use TLS from the start) or
	// None (no encryption). Defaults to StartTLS.
	// +optional
	Mode EmailTLSMode `json:"mode,omitempty"`

	// caSecretRef references a PEM-encoded CA bundle for verifying the server's certificate. Defaults
	// to the system CAs.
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

// EmailAuth configures SMTP authentication.
//
// +kubebuilder:validation:XValidation:rule="has(self.passwordFrom) != has(self.oauth2)",message="exactly one of passwordFrom and oauth2 must be set; use oauth2 if the server has disabled passwords"
type EmailAuth struct {
	// username is the SMTP user name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="username must not contain control characters; remove them"
	Username string `json:"username,omitempty"`

	// passwordFrom reads the password from a Secret.
	// +optional
	PasswordFrom SecretSource `json:"passwordFrom,omitzero"` //nolint:kubeapilinter // omitzero omits the struct, so it needs no pointer.

	// oauth2 authenticates with an access token (XOAUTH2) instead of a password.
	// +optional
	OAuth2 *OAuth2 `json:"oauth2,omitempty"`
}

// EmailAddress is an email address with an optional display name, for example `ops@example.com` or
// `Ops <ops@example.com>`.
// +kubebuilder:validation:MinLength=3
// +kubebuilder:validation:MaxLength=320
// +kubebuilder:validation:XValidation:rule=`self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\") *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')`,message="each entry in to must be a single email address, such as ops@example.com"
type EmailAddress string

// EmailDomain is the part of an email address after the @, for example `example.com`.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:XValidation:rule=`self.matches('^[-A-Za-z0-9]+([.][-A-Za-z0-9]+)*$')`,message="each entry in assigneeDomains must be an ASCII domain name without @ or wildcards, such as example.com"
type EmailDomain string

// EmailProvider configures the SMTP server, sender and recipients of an Email provider.
//
// +kubebuilder:validation:XValidation:rule="!has(self.auth) || !has(self.tls) || !has(self.tls.mode) || self.tls.mode != 'None'",message="auth must not be set if tls.mode is None, because the credentials would be sent unencrypted; enable TLS or remove auth"
type EmailProvider struct {
	// host is the host name or IP address of the SMTP server.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9_]([-A-Za-z0-9_.]*[A-Za-z0-9])?[.]?$') || self.matches('^[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*$')`,message="host must be a host name or IP address without a port, such as smtp.example.com"
	Host string `json:"host,omitempty"`

	// port is the port of the SMTP server. The default depends on tls.mode: 587 for StartTLS, 465 for
	// Implicit and 25 for None.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`

	// hello is the host name that the operator sends in the EHLO command. Defaults to the domain of
	// the from address.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([-A-Za-z0-9_.]+|\\[(IPv6:)?[0-9A-Fa-f:.]+\\])$')`,message="hello must be a host name such as egress.example.com, or an address in brackets such as [192.0.2.1]"
	Hello string `json:"hello,omitempty"`

	// tls configures encryption. If omitted, the operator uses STARTTLS.
	// +optional
	TLS *EmailTLS `json:"tls,omitempty"`

	// auth configures SMTP authentication. If omitted, the operator does not authenticate.
	// +optional
	Auth *EmailAuth `json:"auth,omitempty"`

	// from is the sender address, for example `work@example.com` or `Work items <work@example.com>`.
	// +required
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=320
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\") *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')`,message="from must be an email address, such as work@example.com or 'Work items <work@example.com>'"
	From string `json:"from,omitempty"`

	// to lists 1 to 50 recipient addresses. Recipients can see each other's addresses.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=50
	To []EmailAddress `json:"to,omitempty"`

	// assigneeDomains lists up to 50 domains whose addresses can be notified as assignees. If an item's
	// assignee is a single plain address in one of them, such as ada@example.com, that address replaces
	// to. Case is ignored, and subdomains must be listed separately. An entry in spec.recipients takes
	// precedence. Every user who can write WorkItems that use this provider can send email to any
	// address in these domains.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=50
	AssigneeDomains []EmailDomain `json:"assigneeDomains,omitempty"`

	// replyTimeout is how long the operator waits for the server's response after sending the complete
	// message. Earlier steps of the SMTP session use spec.timeout. Defaults to 10m, because a server
	// can take that long and an early retry would deliver a duplicate. It must be between 1s and 1h.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1s" "1h"}}`,message="replyTimeout must be a duration such as 10m, between 1s and 1h"
	ReplyTimeout string `json:"replyTimeout,omitempty"`
}
