// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"fmt"
	"strconv"
	"strings"
)

const (
	emailClaim         = "email"
	emailVerifiedClaim = "email_verified"
	// domainVerifiedClaim is what Entra ID sends instead of emailVerifiedClaim.
	domainVerifiedClaim = "xms_edov"
)

// claimSet has the claims of an ID token or a UserInfo response.
type claimSet map[string]any

// has reports whether a claim has a value. Some identity providers send null or "" instead of omitting a claim.
func (c claimSet) has(name string) bool { return c[name] != nil && c[name] != "" }

// readText returns a claim, or "" if it is not a string.
func (c claimSet) readText(name string) string {
	text, _ := c[name].(string)
	return text
}

// isTrue reports whether a claim is true. Some identity providers send "true" or "1" instead of a boolean.
func (c claimSet) isTrue(name string) bool {
	value, err := strconv.ParseBool(fmt.Sprint(c[name]))
	return err == nil && value
}

// isEmailUnverified applies the API server's rule: a provider may omit the verification, but one that it sends must be true.
func (c claimSet) isEmailUnverified() bool {
	for _, name := range []string{emailVerifiedClaim, domainVerifiedClaim} {
		if _, isPresent := c[name]; isPresent && !c.isTrue(name) {
			return true
		}
	}
	return false
}

// isWithheld reports whether the identity provider refers to another source instead of sending a claim. That source is never
// requested: for Entra ID it is Microsoft Graph, which needs further permissions and does not respond with claims.
func (c claimSet) isWithheld(name string) bool {
	if c.has(name) {
		return false
	}
	if name == "groups" && c.isTrue("hasgroups") {
		return true // Entra ID's short form of the reference.
	}
	references, _ := c["_claim_names"].(map[string]any)
	return references[name] != nil
}

// addMissing copies the claims that c lacks from a UserInfo response. The two can have different addresses, so a
// verification counts only for the address beside it. An address is unverified if either of them reports that.
func (c claimSet) addMissing(userInfo claimSet) {
	hasOwnAddress := c.has(emailClaim)
	if !hasOwnAddress {
		// domainVerifiedClaim stays, because Entra ID sends it only in tokens.
		delete(c, emailVerifiedClaim)
	}
	isSameAddress := hasOwnAddress && strings.EqualFold(c.readText(emailClaim), userInfo.readText(emailClaim))
	if isSameAddress && userInfo.isEmailUnverified() {
		c[emailVerifiedClaim] = false
	}
	for name, value := range userInfo {
		isVerification := name == emailVerifiedClaim || name == domainVerifiedClaim
		if isVerification && hasOwnAddress {
			continue
		}
		if !c.has(name) {
			c[name] = value
		}
	}
}
