// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package itempage shows one WorkItem and writes the actions that are submitted from its page. The page has two kinds of
// actor: the recipient of a link on the answer page, and a signed-in user on the team board. Those servers authenticate them.
//
// Opening the page changes nothing, because programs open links too; only submitting the form does. An action applies to
// the state that the page showed: it is written only if the item still matches that state, with the resourceVersion that
// was read. It is therefore written at most once. Its record has the ID of the submission, by which the page recognizes it
// if the form is resubmitted or a response is lost.
package itempage
