// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Server is exported for the tests, which are external because clitest imports this package.
type Server = server

// Open returns a server for the namespace ops whose URL token is TOKEN.
func Open(ctx context.Context, o Options, selector labels.Selector) (*Server, error) {
	b := &server{Options: o, scope: "Namespace ops", token: "TOKEN", itemPages: map[client.ObjectKey]*itemPage{}}
	b.startOutboxMirror(ctx, "ops")
	return b, b.startMirrors(ctx, &client.ListOptions{Namespace: "ops", LabelSelector: selector})
}
