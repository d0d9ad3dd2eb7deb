// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderTicket creates one ticket in an issue tracker for each deadline, and updates it.
const ProviderTicket ProviderType = "Ticket"

// TicketProvider configures the REST API of an issue tracker. The first notification of a deadline
// is sent to the URL with POST. The later ones check the ticket at URL/ID with GET, update it with
// updateMethod, and add a comment.
//
// +kubebuilder:validation:XValidation:rule="has(self.updateBody) == has(self.comment)",message="updateBody and comment must be set together; copy both from the sample for your tracker"
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.urlFrom)",message="exactly one of url and urlFrom must be set; use urlFrom if the URL contains a credential"
type TicketProvider struct {
	// url is the HTTP or HTTPS address at which tickets are created, for example
	// https://api.github.com/repos/acme/ops/issues. Set either url or urlFrom. If its host or path
	// changes, the existing tickets are no longer updated, unless previousURLs lists the old URL.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && (url(self).getPort() == '' || (int(url(self).getPort()) > 0 && int(url(self).getPort()) < 65536))`,message="url must be an absolute http or https URL with a host and without spaces or non-ASCII characters, for example https://hooks.example.com/ops"
	// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="url must not contain user information or a fragment; store credentials in a Secret and use urlFrom or headers[].valueFrom"
	URL string `json:"url,omitempty"`

	// urlFrom reads the URL from a Secret. Use it if the URL contains a credential.
	// +optional
	URLFrom *SecretSource `json:"urlFrom,omitempty"`

	// previousURLs lists up to 8 former URLs of the same repository, for example from before it was
	// renamed. The tickets that were created there are updated at the current URL, by the same IDs. Only
	// the host and the path are compared, so omit any credential.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	PreviousURLs []TicketURL `json:"previousURLs,omitempty"`

	// body is a CEL expression over `event` that returns the JSON body that creates a ticket. Any reminder,
	// overdue notification, escalation or repeat can be the one that creates it. If evaluation fails, only
	// the default title is sent, as the field title. The maximum length is 4096 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Body string `json:"body,omitempty"`

	// updateBody is a CEL expression over `event` that returns the JSON body that updates a ticket. It
	// should close the ticket if `event.data.deadlineEnded` is true, and open it otherwise. Set it together
	// with comment. Without both, body is also used for updates. If evaluation fails, only the title is
	// updated, and an Acknowledged or Cleared notification is dead-lettered.
	// The maximum length is 4096 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	UpdateBody string `json:"updateBody,omitempty"`

	// comment configures the comment that follows each update. Trackers notify no one of an edit, so
	// without it, users learn only that a ticket was opened or closed. With it, onEnd defaults to Notify and
	// onAcknowledge to Notify, and each delivery attempt counts as three requests for rateLimit instead of two.
	// +optional
	Comment *TicketComment `json:"comment,omitempty"`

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

// TicketURL is an address at which tickets were created.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=2048
// +kubebuilder:validation:XValidation:rule=`self.matches('^https?://[^/?#@ ]+(/[^?# ]*)?$') && isURL(self)`,message="each entry of previousURLs must be an http or https URL without user information, a query or a fragment, for example https://api.github.com/repos/acme/old-name/issues"
type TicketURL string

// TicketComment configures the request that adds a comment to a ticket.
type TicketComment struct {
	// path is the last segment of the address URL/ID/PATH, to which the comment is sent with POST:
	// comments for GitHub and Gitea, and notes for GitLab. Defaults to comments.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-_a-zA-Z0-9]+$')`,message="path must be one segment of a URL (letters, digits, '-' and '_'), for example comments"
	Path string `json:"path,omitempty"`

	// body is a CEL expression over `event` that returns the JSON body of the comment. If evaluation
	// fails, the default text is sent, as the field body. The maximum length is 4096 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Body string `json:"body,omitempty"`
}

// TicketPayload has the request bodies of a notification whose ticket already exists.
type TicketPayload struct {
	// update is the result of spec.ticket.updateBody. It is omitted if that failed for a follow-up.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=20480
	Update string `json:"update,omitempty"`

	// comment is the result of spec.ticket.comment.body.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=20480
	Comment string `json:"comment,omitempty"`
}

// TicketChange is what a Cleared notification does to a ticket.
// +kubebuilder:validation:Enum=Update;Close;Reopen
type TicketChange string

const (
	// TicketUpdate announces a new due time, a snooze or a new assignee. The ticket stays open.
	TicketUpdate TicketChange = "Update"
	// TicketClose announces that the deadline has ended.
	TicketClose TicketChange = "Close"
	// TicketReopen announces that the end of the deadline was undone.
	TicketReopen TicketChange = "Reopen"
)
