// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderTicket creates one ticket in an issue tracker for each occurrence of a deadline, and updates it.
const ProviderTicket ProviderType = "Ticket"

// TicketProvider configures the REST API of an issue tracker. The first notification of an occurrence
// is sent to the URL with POST. The later ones are sent to URL/ID with updateMethod.
//
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.urlFrom)",message="exactly one of url and urlFrom must be set; use urlFrom if the URL contains a credential"
type TicketProvider struct {
	// url is the HTTP or HTTPS address at which tickets are created, for example
	// https://api.github.com/repos/acme/ops/issues. Set either url or urlFrom. If its host or path
	// changes, the existing tickets are no longer updated.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort() == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort()) < 65536))`,message="url must be an absolute http or https URL with a host and without spaces or non-ASCII characters, for example https://hooks.example.com/ops"
	// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="url must not contain user information or a fragment; store credentials in a Secret and use urlFrom or headers[].valueFrom"
	URL string `json:"url,omitempty"`

	// urlFrom reads the URL from a Secret. Use it if the URL contains a credential.
	// +optional
	URLFrom *SecretSource `json:"urlFrom,omitempty"`

	// body is a CEL expression over `event` that returns the JSON body of a request. Any reminder,
	// overdue notification, escalation or repeat can be the one that creates the ticket. If evaluation
	// fails, only the headline is sent, as the field title, and an Acknowledged or Cleared notification
	// is dead-lettered. The maximum length is 4096 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Body string `json:"body,omitempty"`

	// idField is the top-level field of the tracker's JSON response that identifies the new ticket in
	// URLs: number for GitHub and Gitea, and iid for GitLab.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-_a-zA-Z0-9]+$')`,message="idField must be the name of a top-level field (letters, digits, '-' and '_'), for example number"
	IDField string `json:"idField,omitempty"`

	// updateMethod is the HTTP method that updates a ticket: POST, PUT or PATCH. Defaults to PATCH.
	// +optional
	UpdateMethod WebhookMethod `json:"updateMethod,omitempty"`

	// tls configures a custom CA, a client certificate or a server name. If omitted, the operator
	// trusts the system CAs and presents no client certificate.
	// +optional
	TLS *WebhookTLS `json:"tls,omitempty"`

	// proxy is Cluster to send requests through the HTTP proxy set by the --provider-proxy flag, or
	// None to connect directly. Defaults to Cluster.
	// +optional
	Proxy WebhookProxy `json:"proxy,omitempty"`

	// headers lists up to 32 additional headers for each request, such as Authorization.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:XValidation:rule="self.all(h, self.exists_one(o, o.name.lowerAscii() == h.name.lowerAscii()))",message="headers must have unique names (case-insensitive); remove the duplicate"
	Headers []WebhookHeader `json:"headers,omitempty"`
}
