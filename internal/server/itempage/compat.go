// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// signForUser signs a user's form as the previous release does, which encodes the user in the format of a link. During a rollout,
// one version may render a form and the other receive it. Replace the format once the previous release accepts another.
func signForUser(who actor, data string) string {
	subject := signedlink.Grant{Namespace: who.key.Namespace, Name: who.key.Name, UID: string(who.uid), Provider: who.user.Name}
	return subject.Seal(data, who.keys)
}
