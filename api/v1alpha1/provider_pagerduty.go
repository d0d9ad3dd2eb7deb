// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderPagerDuty triggers incidents in a PagerDuty service.
const ProviderPagerDuty ProviderType = "PagerDuty"

// PagerDutyRegion is the service region of a PagerDuty account.
// +kubebuilder:validation:Enum=US;EU
type PagerDutyRegion string

// The regions.
const (
	// PagerDutyUS is the region of accounts at NAME.pagerduty.com.
	PagerDutyUS PagerDutyRegion = "US"
	// PagerDutyEU is the region of accounts at NAME.eu.pagerduty.com.
	PagerDutyEU PagerDutyRegion = "EU"
)

// PagerDutyProvider configures the PagerDuty service in which incidents are triggered.
//
// +kubebuilder:validation:XValidation:rule="!has(self.region) || !has(self.url)",message="region and url must not both be set; remove one of them"
type PagerDutyProvider struct {
	// routingKeyFrom reads the key of an Events API v2 integration from a Secret. During a key
	// rotation, the value can contain the new key followed by a space and the old key.
	// +required
	RoutingKeyFrom SecretSource `json:"routingKeyFrom,omitzero"`

	// region is the service region of the account: US or EU. Use EU if the account's address ends in
	// .eu.pagerduty.com. Defaults to US.
	// +optional
	Region PagerDutyRegion `json:"region,omitempty"`

	// url overrides the endpoint, for services that are compatible with the PagerDuty Events API v2.
	// It is mutually exclusive with region.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@') && !self.contains('#')`,message="url must be an http or https URL without user information or a fragment, for example https://events.example.com/v2/enqueue"
	URL string `json:"url,omitempty"`
}
