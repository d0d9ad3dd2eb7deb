// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderWebhook sends requests to an HTTP endpoint.
const ProviderWebhook ProviderType = "Webhook"

// WebhookFormat is the format of a webhook request body.
// +kubebuilder:validation:Enum=CloudEvents;JSON;Expression
type WebhookFormat string

// Webhook formats. CloudEvents and JSON have the same body.
const (
	// FormatCloudEvents sends the event as application/cloudevents+json.
	FormatCloudEvents WebhookFormat = "CloudEvents"
	// FormatJSON sends the event as application/json.
	FormatJSON WebhookFormat = "JSON"
	// FormatExpression sends the result of the expression in body.
	FormatExpression WebhookFormat = "Expression"
)

// WebhookMethod is the HTTP method of a webhook request.
// +kubebuilder:validation:Enum=POST;PUT;PATCH
type WebhookMethod string

// WebhookProxy specifies whether webhook requests use the operator's HTTP proxy.
// +kubebuilder:validation:Enum=Cluster;None
type WebhookProxy string

// The proxy settings.
const (
	// ProxyCluster sends requests through the operator's HTTP proxy, if one is configured.
	ProxyCluster WebhookProxy = "Cluster"
	// ProxyNone connects to the receiver directly.
	ProxyNone WebhookProxy = "None"
)

// WebhookAnswerURL specifies whether webhook events include an answer link.
// +kubebuilder:validation:Enum=Include;Omit
type WebhookAnswerURL string

// Settings for answer links.
const (
	// AnswerURLInclude sends the link in data.answerURL.
	AnswerURLInclude WebhookAnswerURL = "Include"
	// AnswerURLOmit sends no link.
	AnswerURLOmit WebhookAnswerURL = "Omit"
)

// WebhookHeader is an additional HTTP header for webhook requests.
//
// +kubebuilder:validation:XValidation:rule="has(self.value) != has(self.valueFrom)",message="exactly one of value and valueFrom must be set; use valueFrom to read a credential from a Secret"
type WebhookHeader struct {
	// name is the header name. Headers that the operator or the HTTP transport sets are not allowed,
	// such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type and
	// Host.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches("^[-!#$%&'*+.^_|~0-9a-zA-Z]+$")`,message="name must be a valid HTTP header name, for example X-Team"
	// +kubebuilder:validation:XValidation:rule="!(self.lowerAscii() in ['idempotency-key', 'x-idempotency-key', 'webhook-id', 'webhook-timestamp', 'webhook-signature', 'content-type', 'content-length', 'content-encoding', 'host', 'connection', 'keep-alive', 'proxy-authorization', 'proxy-connection', 'te', 'trailer', 'transfer-encoding', 'upgrade', 'expect', 'http2-settings'])",message="name must not be a header that the operator or the HTTP transport sets, such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type (see webhook.format), Host or Connection; choose a different name"
	Name string `json:"name,omitempty"`

	// value is the header value. It is visible to any user who can read the provider, so use valueFrom
	// for credentials.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\t\\x20-\\x7e]*$')`,message="value must consist of printable ASCII characters, without line breaks; encode other characters"
	Value string `json:"value,omitempty"`

	// valueFrom reads the header value from a Secret.
	// +optional
	ValueFrom *SecretSource `json:"valueFrom,omitempty"`
}

// WebhookTLS configures TLS for webhook requests.
//
// +kubebuilder:validation:XValidation:rule="has(self.caSecretRef) || has(self.clientCertSecretRef) || has(self.serverName)",message="tls must have caSecretRef, clientCertSecretRef or serverName; omit tls to trust the system CAs",reason=FieldValueRequired,fieldPath=".caSecretRef"
type WebhookTLS struct {
	// caSecretRef references a PEM-encoded CA bundle for verifying the receiver's certificate.
	// Defaults to the system CAs.
	// +optional
	CASecretRef SecretKeyReference `json:"caSecretRef,omitzero"` //nolint:kubeapilinter // omitzero omits the struct, so it needs no pointer.

	// clientCertSecretRef references a client certificate for mutual TLS. The value contains the
	// PEM-encoded certificate, any intermediate certificates and the private key. If the key name ends
	// in .crt, the private key can instead be stored under the matching .key name. For a Secret of
	// type kubernetes.io/tls, use the key tls.crt.
	// +optional
	ClientCertSecretRef *SecretKeyReference `json:"clientCertSecretRef,omitempty"`

	// serverName is sent in the TLS handshake (SNI), and the server's certificate is verified
	// against it. Defaults to the host that the operator connects to.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-A-Za-z0-9_.]+$')`,message="serverName must be a host name without a port, such as server.example.com"
	ServerName string `json:"serverName,omitempty"`
}

// WebhookProvider configures the HTTP endpoint of a Webhook provider.
//
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.urlFrom)",message="exactly one of url and urlFrom must be set; use urlFrom if the URL contains a credential"
// +kubebuilder:validation:XValidation:rule="has(self.body) == (has(self.format) && self.format == 'Expression')",message="body must be set if and only if format is Expression"
// +kubebuilder:validation:XValidation:rule="!has(self.contentType) || has(self.body)",message="contentType must only be set together with format: Expression and body"
// +kubebuilder:validation:XValidation:rule="!has(self.oauth2) || !has(self.headers) || self.headers.all(h, h.name.lowerAscii() != 'authorization')",message="oauth2 must not be set together with an Authorization header; remove one of them"
type WebhookProvider struct {
	// url is the HTTP or HTTPS address of the receiver. Set either url or urlFrom.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort() == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort()) < 65536))`,message="url must be an absolute http or https URL with a host and without spaces or non-ASCII characters, for example https://hooks.example.com/ops"
	// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="url must not contain user information or a fragment; store credentials in a Secret and use urlFrom or headers[].valueFrom"
	URL string `json:"url,omitempty"`

	// urlFrom reads the URL from a Secret. Use it if the URL contains a credential.
	// +optional
	URLFrom *SecretSource `json:"urlFrom,omitempty"`

	// method is the HTTP method: POST, PUT or PATCH. Defaults to POST.
	// +optional
	Method WebhookMethod `json:"method,omitempty"`

	// format is the format of the request body. CloudEvents sends the event as
	// application/cloudevents+json, JSON sends it as application/json, and Expression sends the result
	// of the body expression. Defaults to CloudEvents.
	// +optional
	Format WebhookFormat `json:"format,omitempty"`

	// body is a CEL expression that returns the request body if format is Expression, for example
	// `{'text': event.data.title + ' is due'}`. The variable event contains the event that the other
	// formats send. A map or list is encoded as JSON, and a string is sent as text/plain. If
	// evaluation fails, the event is sent in the CloudEvents format. The maximum length is 4096
	// characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Body string `json:"body,omitempty"`

	// contentType is the media type of the result of the body expression. With
	// application/x-www-form-urlencoded, a map is encoded as a form. Defaults to application/json, or
	// text/plain for a string.
	// +optional
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-+.A-Za-z0-9_]+/[-+.A-Za-z0-9_]+(;[\\x20-\\x7e]+)?$')`,message="contentType must be a media type, such as application/x-www-form-urlencoded"
	ContentType string `json:"contentType,omitempty"`

	// oauth2 authenticates each request with an OAuth 2.0 bearer token.
	// +optional
	OAuth2 *OAuth2 `json:"oauth2,omitempty"`

	// signingSecretRef references a Standard Webhooks key (whsec_...) for signing requests. During a
	// key rotation, the value can contain two keys separated by a space. If omitted, requests are not
	// signed.
	// +optional
	SigningSecretRef *SecretKeyReference `json:"signingSecretRef,omitempty"`

	// tls configures a custom CA, a client certificate or a server name. If omitted, the operator
	// trusts the system CAs and presents no client certificate.
	// +optional
	TLS *WebhookTLS `json:"tls,omitempty"`

	// proxy is Cluster to send requests through the HTTP proxy set by the --provider-proxy flag, or
	// None to connect directly. Defaults to Cluster.
	// +optional
	Proxy WebhookProxy `json:"proxy,omitempty"`

	// answerURL is Include to add an answer link to events as data.answerURL, or Omit to leave it out.
	// Defaults to Omit. Anyone who obtains the link, for example from the receiver's logs, can act on
	// the item. Links require the operator's --answer-url flag.
	// +optional
	AnswerURL WebhookAnswerURL `json:"answerURL,omitempty"`

	// headers lists up to 32 additional headers for each request.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:XValidation:rule="self.all(h, self.exists_one(o, o.name.lowerAscii() == h.name.lowerAscii()))",message="headers must have unique names (case-insensitive); remove the duplicate"
	Headers []WebhookHeader `json:"headers,omitempty"`
}
