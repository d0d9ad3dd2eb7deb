// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderEmail sends e-mail through an SMTP server.
const ProviderEmail ProviderType = "Email"

// EmailTLSMode says when the connection to a mail server is encrypted.
// +kubebuilder:validation:Enum=StartTLS;Implicit;None
type EmailTLSMode string

// TLS modes.
const (
	// EmailStartTLS upgrades a plaintext connection with STARTTLS, as on port 587. A server that does not offer it is not used.
	EmailStartTLS EmailTLSMode = "StartTLS"
	// EmailImplicitTLS encrypts from the first byte, as on port 465.
	EmailImplicitTLS EmailTLSMode = "Implicit"
	// EmailNoTLS never encrypts, as on port 25 of a server in the cluster.
	EmailNoTLS EmailTLSMode = "None"
)

// EmailTLS says how the connection to a mail server is encrypted.
// +kubebuilder:validation:MinProperties=1
type EmailTLS struct {
	// mode says when the connection is encrypted: after the command STARTTLS (StartTLS, the
	// default), from the beginning (Implicit), or never (None).
	// +optional
	Mode EmailTLSMode `json:"mode,omitempty"`

	// caSecretRef names a bundle of certificate authorities in PEM. The server's certificate
	// must be issued by one of them. Without it, the operator trusts the certificate
	// authorities of its system.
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

// EmailAuth is the account at a mail server.
//
// +kubebuilder:validation:XValidation:rule="has(self.passwordFrom) != has(self.oauth2)",message="exactly one of passwordFrom and oauth2 must be set; use oauth2 if the server has disabled passwords"
type EmailAuth struct {
	// username is the name of the account.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`!self.matches('[\\x00-\\x1f\\x7f-\\x{9f}]')`,message="username must not contain control characters; remove them"
	Username string `json:"username,omitempty"`

	// passwordFrom takes the password from a Secret.
	// +optional
	PasswordFrom SecretSource `json:"passwordFrom,omitzero"` //nolint:kubeapilinter // A pointer would break the released Go API; omitzero omits the struct.

	// oauth2 authenticates with an access token (XOAUTH2) instead of a password.
	// +optional
	OAuth2 *OAuth2 `json:"oauth2,omitempty"`
}

// EmailAddress is an e-mail address, with or without a name: ops@example.com or
// "Ops <ops@example.com>".
// +kubebuilder:validation:MinLength=3
// +kubebuilder:validation:MaxLength=320
// +kubebuilder:validation:XValidation:rule=`self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\") *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')`,message="each entry of to must be one e-mail address, such as ops@example.com"
type EmailAddress string

// EmailProvider says who gets e-mails, and which server takes them.
//
// +kubebuilder:validation:XValidation:rule="!has(self.auth) || !has(self.tls) || !has(self.tls.mode) || self.tls.mode != 'None'",message="auth must not be set if tls.mode is None: anybody on the way could read the password"
type EmailProvider struct {
	// host is the name or the address of the mail server.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9_]([-A-Za-z0-9_.]*[A-Za-z0-9])?[.]?$') || self.matches('^[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*$')`,message="host must be the name of a mail server without a port, such as smtp.example.com, or its IP address"
	Host string `json:"host,omitempty"`

	// port is the port of the mail server. By default it is 587 for StartTLS, 465 for Implicit
	// and 25 for None.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`

	// hello is the host name that the operator sends in EHLO. Defaults to the domain of from.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([-A-Za-z0-9_.]+|\\[(IPv6:)?[0-9A-Fa-f:.]+\\])$')`,message="hello must be a host name such as egress.example.com, or an address in brackets such as [192.0.2.1]"
	Hello string `json:"hello,omitempty"`

	// tls says how the connection is encrypted. Without it, the operator uses STARTTLS.
	// +optional
	TLS *EmailTLS `json:"tls,omitempty"`

	// auth is the account with which the operator logs in. Without it, it does not log in.
	// +optional
	Auth *EmailAuth `json:"auth,omitempty"`

	// from is the sender's address, such as work@example.com, or
	// "Work items <work@example.com>".
	// +required
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=320
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+|([^\\x00-\\x1f\\x7f<>,;:@\"]*|\"[^\\x00-\\x1f\\x7f\"]*\") *<[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+>)$')`,message="from must be an e-mail address, such as work@example.com or 'Work items <work@example.com>'"
	From string `json:"from,omitempty"`

	// to lists who gets the e-mails: at least 1 address, at most 50. All see each other's.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=50
	To []EmailAddress `json:"to,omitempty"`

	// replyTimeout is how long the operator waits for the server's answer once it has sent the
	// whole e-mail. Defaults to 10m: a server may take so long, and an e-mail that is sent again
	// too soon arrives twice. Minimum 1s, maximum 1h. What comes before that has the time of
	// spec.timeout.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')`,message="replyTimeout must be a duration such as 10m, between 1s and 1h"
	ReplyTimeout string `json:"replyTimeout,omitempty"`
}
