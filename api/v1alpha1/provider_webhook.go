// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderWebhook is an HTTP endpoint.
const ProviderWebhook ProviderType = "Webhook"

// WebhookFormat is the form in which a webhook is sent events.
// +kubebuilder:validation:Enum=CloudEvents;JSON;Expression
type WebhookFormat string

// Webhook formats. CloudEvents and JSON have the same body.
const (
	// FormatCloudEvents is application/cloudevents+json.
	FormatCloudEvents WebhookFormat = "CloudEvents"
	// FormatJSON is application/json.
	FormatJSON WebhookFormat = "JSON"
	// FormatExpression sends the result of the expression in body.
	FormatExpression WebhookFormat = "Expression"
)

// WebhookMethod is the HTTP method of a webhook request.
// +kubebuilder:validation:Enum=POST;PUT;PATCH
type WebhookMethod string

// WebhookProxy says whether a webhook is called through the operator's HTTP proxy.
// +kubebuilder:validation:Enum=Cluster;None
type WebhookProxy string

// The proxy settings.
const (
	// ProxyCluster calls the webhook through the operator's HTTP proxy, if it has one.
	ProxyCluster WebhookProxy = "Cluster"
	// ProxyNone calls the webhook directly.
	ProxyNone WebhookProxy = "None"
)

// WebhookAnswerURL says whether a webhook is sent links by which people can answer.
// +kubebuilder:validation:Enum=Include;Omit
type WebhookAnswerURL string

// Settings for answer links.
const (
	// AnswerURLInclude sends the link in data.answerURL.
	AnswerURLInclude WebhookAnswerURL = "Include"
	// AnswerURLOmit sends no link.
	AnswerURLOmit WebhookAnswerURL = "Omit"
)

// WebhookHeader is an additional header of each call.
//
// +kubebuilder:validation:XValidation:rule="has(self.value) != has(self.valueFrom)",message="exactly one of value and valueFrom must be set; a credential belongs in a Secret, under valueFrom"
type WebhookHeader struct {
	// name is the name of the header. It must not be one that the operator or HTTP itself sets,
	// such as Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type
	// or Host.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches("^[-!#$%&'*+.^_|~0-9a-zA-Z]+$")`,message="name must be the name of an HTTP header, for example X-Team"
	// +kubebuilder:validation:XValidation:rule="!(self.lowerAscii() in ['idempotency-key', 'x-idempotency-key', 'webhook-id', 'webhook-timestamp', 'webhook-signature', 'content-type', 'content-length', 'content-encoding', 'host', 'connection', 'keep-alive', 'proxy-authorization', 'proxy-connection', 'te', 'trailer', 'transfer-encoding', 'upgrade', 'expect', 'http2-settings'])",message="name must not be one of the headers that the operator or the transport sets: Idempotency-Key, webhook-id, webhook-timestamp, webhook-signature, Content-Type (see webhook.format), Host, Connection and the like; choose another"
	Name string `json:"name,omitempty"`

	// value is the value of the header. Everybody who may read the provider can see it: use
	// valueFrom for credentials.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\t\\x20-\\x7e]*$')`,message="value must consist of printable ASCII characters, without line breaks; encode anything else"
	Value string `json:"value,omitempty"`

	// valueFrom takes the value of the header from a Secret.
	// +optional
	ValueFrom *SecretSource `json:"valueFrom,omitempty"`
}

// WebhookTLS has the certificates for HTTPS calls.
//
// +kubebuilder:validation:XValidation:rule="has(self.caSecretRef) || has(self.clientCertSecretRef) || has(self.serverName)",message="tls must have caSecretRef, clientCertSecretRef or serverName; leave tls out to trust the system's certificate authorities",reason=FieldValueRequired,fieldPath=".caSecretRef"
type WebhookTLS struct {
	// caSecretRef names a bundle of certificate authorities in PEM. The receiver's certificate
	// must be issued by one of them. Without it, the operator trusts the certificate
	// authorities of its system.
	// +optional
	CASecretRef SecretKeyReference `json:"caSecretRef,omitzero"` //nolint:kubeapilinter // Programs know it as a struct, which omitzero leaves out.

	// clientCertSecretRef names a client certificate, for a receiver that asks for one. The
	// value has the certificate, intermediate certificates if there are any, and the private
	// key, all in PEM. If the key's name ends in .crt, the private key may be under the same
	// name with .key instead. So for a Secret of the type kubernetes.io/tls, use the key
	// tls.crt.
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

// WebhookProvider says where a webhook is and how to call it.
//
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.urlFrom)",message="exactly one of url and urlFrom must be set; a URL that is itself a credential belongs in a Secret, under urlFrom"
// +kubebuilder:validation:XValidation:rule="has(self.body) == (has(self.format) && self.format == 'Expression')",message="body must be set together with format: Expression, and only then"
// +kubebuilder:validation:XValidation:rule="!has(self.contentType) || has(self.body)",message="contentType must only be set together with format: Expression and body"
// +kubebuilder:validation:XValidation:rule="!has(self.oauth2) || !has(self.headers) || self.headers.all(h, h.name.lowerAscii() != 'authorization')",message="oauth2 must not be set together with an Authorization header; remove one of them"
type WebhookProvider struct {
	// url is the http or https address that notifications are posted to. Set either url or
	// urlFrom.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort() == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort()) < 65536))`,message="url must be an absolute http or https URL with a host and without spaces or letters beyond ASCII, for example https://hooks.example.com/ops"
	// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="url must have neither user information nor a fragment; put credentials into a Secret and use urlFrom or headers[].valueFrom"
	URL string `json:"url,omitempty"`

	// urlFrom takes the URL from a Secret. Use it for a service whose URL is itself a
	// credential.
	// +optional
	URLFrom *SecretSource `json:"urlFrom,omitempty"`

	// method is the HTTP method: POST (the default), PUT or PATCH.
	// +optional
	Method WebhookMethod `json:"method,omitempty"`

	// format is the form of the body. With CloudEvents (the default) and JSON it is the event,
	// as application/cloudevents+json or as application/json. With Expression it is what body
	// gives.
	// +optional
	Format WebhookFormat `json:"format,omitempty"`

	// body makes the body of each call with format: Expression. It is an expression in CEL over
	// event, the event that other formats send; at most 4096 characters. A map or list becomes
	// JSON, a string is sent as text/plain. For example {'text': event.data.title + ' is due'}.
	// If it fails for an event, that event is sent as with CloudEvents.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Body string `json:"body,omitempty"`

	// contentType is the media type of what body returns. With application/x-www-form-urlencoded,
	// a map is encoded as a form. Defaults to application/json, or text/plain for a string.
	// +optional
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-+.A-Za-z0-9_]+/[-+.A-Za-z0-9_]+(;[\\x20-\\x7e]+)?$')`,message="contentType must be a media type, such as application/x-www-form-urlencoded"
	ContentType string `json:"contentType,omitempty"`

	// oauth2 adds a bearer token to each request.
	// +optional
	OAuth2 *OAuth2 `json:"oauth2,omitempty"`

	// signingSecretRef names a Standard Webhooks key (whsec_…) to sign each call with. During a
	// key rotation, the value may have two keys, separated by a space. Without it, calls are
	// not signed.
	// +optional
	SigningSecretRef *SecretKeyReference `json:"signingSecretRef,omitempty"`

	// tls has the certificates for HTTPS calls. Without it, the operator trusts the certificate
	// authorities of its system and shows no client certificate.
	// +optional
	TLS *WebhookTLS `json:"tls,omitempty"`

	// proxy says whether the operator calls the receiver through the HTTP proxy of its flag
	// --provider-proxy (Cluster, the default) or directly (None).
	// +optional
	Proxy WebhookProxy `json:"proxy,omitempty"`

	// answerURL says whether events have data.answerURL (Include) or not (Omit, the default): the
	// address of a page on which people can answer. Whoever has it can do so, also from the
	// receiver's logs. Events have it only if the operator runs with --answer-url.
	// +optional
	AnswerURL WebhookAnswerURL `json:"answerURL,omitempty"`

	// headers are added to each call; at most 32.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:XValidation:rule="self.all(h, self.exists_one(o, o.name.lowerAscii() == h.name.lowerAscii()))",message="headers must not repeat a name, whatever its case; keep one of them"
	Headers []WebhookHeader `json:"headers,omitempty"`
}
