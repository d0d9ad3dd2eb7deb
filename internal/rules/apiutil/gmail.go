// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import "regexp"

var gmailPattern = regexp.MustCompile(`(?i)\.(gmail|googlemail|google)\.com\b|\bgsmtp\b`)

// IsGmail reports whether the host name or a reply of a mail server identifies it as Gmail. Gmail offers XOAUTH2, but
// issues no token for the client credentials grant, so spec.email.auth.oauth2 cannot work with it.
func IsGmail(hostOrReply string) bool { return gmailPattern.MatchString(hostOrReply) }
