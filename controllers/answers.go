// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"fmt"
	"os"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// addAnswers adds the answer page server if it is enabled. The server reads items directly from the API server, because
// it has no permission to list them for a cache.
func addAnswers(mgr ctrl.Manager, s Settings) error {
	if !s.Options.Runs(options.Answers) {
		return nil
	}
	server := &answers.Server{
		Address:        s.Options.AnswerAddress,
		Keys:           newLinkKeyLoader(s.Options),
		Reader:         undecodable.Reader{Reader: mgr.GetAPIReader()},
		Writer:         mgr.GetClient(),
		ClusterName:    s.Options.ClusterName,
		BoardURL:       s.Options.BoardURL,
		AcknowledgeFor: s.Options.AnswerAcknowledgeFor,
		Clock:          s.Clock,
		Log:            mgr.GetLogger().WithName("answers"),
	}
	if err := mgr.Add(server); err != nil {
		return fmt.Errorf("adding the answer page server: %w", err)
	}
	return nil
}

// newLinkKeyLoader returns a function that re-reads the link signing keys on every call.
func newLinkKeyLoader(o options.Options) func() (signedlink.Keys, error) {
	return func() (signedlink.Keys, error) {
		keys, err := signedlink.ReadKeys(os.DirFS(o.AnswerKeyDir))
		if err != nil {
			err = fmt.Errorf("%s: %w", o.AnswerKeyDir, err)
		}
		return keys, err
	}
}
