// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package crd embeds the generated CRDs, so that the plugin can validate manifests without a cluster, and the manager can
// detect outdated CRDs.
package crd

import "embed"

// Files contains one file for each kind, named bases/GROUP_PLURAL.yaml.
//
//go:embed bases/*.yaml
var Files embed.FS
