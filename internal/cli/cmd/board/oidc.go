// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"github.com/spf13/pflag"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// addOIDCFlags adds the flags that describe the identity provider.
func addOIDCFlags(flags *pflag.FlagSet, o *signin.Options) {
	flags.StringVar(&o.Issuer, "oidc-issuer", "", "issuer `URL` of the identity provider")
	flags.StringVar(&o.ClientID, "oidc-client-id", "", "client `ID` of the board")
	flags.StringVar(&o.UsernameClaim, "oidc-username-claim", "email", "`claim` with the user's name")
	flags.StringVar(&o.GroupsClaim, "oidc-groups-claim", "groups", "`claim` with the user's groups")
	flags.StringVar(&o.Prefix, "oidc-prefix", apiutil.DefaultSignInPrefix, "`prefix` of user and group names in role bindings")
	flags.StringVar(&o.GroupsPrefix, "oidc-groups-prefix", "", "`prefix` of group names, if it differs from --oidc-prefix")
	flags.StringSliceVar(&o.Scopes, "oidc-scopes", nil,
		"`scopes` to request besides openid (default: email, profile and, if advertised, groups)")
}
