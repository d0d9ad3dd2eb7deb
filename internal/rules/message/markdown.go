// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Trackers find mentions, references and GitLab's quick actions even in escaped Markdown, but not in code. All text of a user
// is therefore formatted as code. Only the URLs of an item's links are not, because they are meant to be followed.

// formatCode returns text as a code span on one line, or "" if it is blank.
func formatCode(text string) string {
	text = collapseSpace(text)
	if text == "" {
		return ""
	}
	return "`" + strings.ReplaceAll(text, "`", "'") + "`"
}

// formatCodeBlock returns text as an indented code block, or "" if it is blank. Unlike a fenced block, no line of the text can
// end it. It must not follow a list, which would take it for a paragraph of its last entry.
func formatCodeBlock(text string) string {
	text = strings.TrimSpace(text)
	if text == "" {
		return ""
	}
	const indent = "    "
	return indent + strings.NewReplacer("\r\n", "\n"+indent, "\r", "\n"+indent, "\n", "\n"+indent).Replace(text)
}

func formatFacts(facts []Fact) string {
	var lines []string
	for _, fact := range facts {
		lines = append(lines, "- **"+fact.Name+":** "+fact.Value)
	}
	return strings.Join(lines, "\n")
}

// unsafeInAutolink matches the characters that would end a link in angle brackets.
var unsafeInAutolink = regexp.MustCompile("[<>`\\x00-\\x20\\x7f]")

func formatLinks(links []Link) string {
	var blocks []string
	for _, link := range links {
		address := unsafeInAutolink.ReplaceAllStringFunc(link.URL, func(unsafe string) string { return fmt.Sprintf("%%%02X", unsafe) })
		blocks = append(blocks, strings.TrimSpace(formatCode(link.Title)+" <"+address+">"))
	}
	return joinBlocks(blocks...)
}

func formatActions(actions []Action) string {
	var blocks []string
	for _, action := range actions {
		blocks = append(blocks, action.Label+": "+formatCode(action.Command))
	}
	return joinBlocks(blocks...)
}

// joinBlocks separates the blocks that are not empty with blank lines.
func joinBlocks(blocks ...string) string {
	blocks = slices.DeleteFunc(blocks, func(block string) bool { return block == "" })
	return strings.Join(blocks, "\n\n")
}

// referencePrefix matches the start of @ada, #1, !1, &1 and of the URL of an issue.
var referencePrefix = regexp.MustCompile(`@|://|[#!&]\b`)

// disableReferences breaks the mentions and references in a title, which has no Markdown, with an invisible word joiner.
func disableReferences(title string) string {
	return referencePrefix.ReplaceAllString(title, "${0}\u2060")
}
