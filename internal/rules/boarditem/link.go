// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"regexp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxLink is the limit of the CRD.
const maxLink = 1024

var (
	// linkPattern matches the scheme, the host and the port. It excludes credentials, which every message would show.
	linkPattern = regexp.MustCompile(`^(?i:https?)://([\w.-]+|\[[[:xdigit:]:.]+\])(:\d+)?([/?#]|$)`)
	// bareFragmentPattern matches a fragment right after the host. The CRD accepts that address only with a slash between them.
	bareFragmentPattern = regexp.MustCompile(`^(\w+://[^/?#]+)#`)
	// encodedPattern matches printable ASCII without spaces, in which each percent sign starts an escape.
	encodedPattern = regexp.MustCompile(`^([!-$&-~]|%[[:xdigit:]]{2})*$`)
)

func checkLink(text string) string {
	if text == "" {
		return ""
	}
	if !encodedPattern.MatchString(text) {
		return "This address has spaces or special characters. Open the page, and copy the address from your browser."
	}
	if !linkPattern.MatchString(text) {
		return "Enter a web address that starts with https:// or http://, without a user name or password."
	}
	return checkText(text, maxLink)
}

// setFirstLink replaces or removes the link that the form shows. It keeps any others, which an administrator may have added.
func setFirstLink(spec *v1alpha1.WorkItemSpec, address string) {
	if len(spec.Links) == 0 {
		spec.Links = []v1alpha1.Link{{}}
	}
	if address == "" {
		spec.Links = spec.Links[1:]
		return
	}
	spec.Links[0].URL = address
}
