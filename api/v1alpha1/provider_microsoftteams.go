// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderMicrosoftTeams posts to a Microsoft Teams channel or chat.
const ProviderMicrosoftTeams ProviderType = "MicrosoftTeams"

// MicrosoftTeamsProvider configures the Microsoft Teams workflow that posts notifications.
type MicrosoftTeamsProvider struct {
	// urlFrom reads the workflow URL from a Secret. To get the URL, open the Workflows app in Teams
	// and create a workflow that posts to a channel or chat when it receives a webhook request. Legacy
	// Office 365 connector URLs are not supported.
	// +required
	URLFrom SecretSource `json:"urlFrom,omitzero"`
}
