// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providerhealth decides from the results of requests when a provider is paused, probed and healthy again.
package providerhealth
