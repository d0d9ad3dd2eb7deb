// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

// The plugin's field managers. Flux takes over the fields of every manager whose name starts with "kubectl", and removes
// those that are not in Git.
const (
	// DefinitionManager writes what a manifest would define, so that Git decides once the object has moved there.
	DefinitionManager = "kubectl-workitem"
	// ActionManager writes what no sync may undo, such as a completion. It is the client's default.
	ActionManager = "workitem-cli"
	// ImportManager writes a row that has both, and owns it until the import divides it between the other two.
	ImportManager = "workitem-import"
)
