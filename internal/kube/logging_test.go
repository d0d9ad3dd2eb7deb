// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestDemoteExpectedErrors(t *testing.T) {
	t.Parallel()
	forbidden := apierrors.NewForbidden(corev1.Resource("events"), "", errors.New("denied"))
	terminating := apierrors.NewForbidden(corev1.Resource("events"), "", errors.New("terminating"))
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	const debugLine, errorLine = `"level"=1 "msg"="Failed"`, `"msg"="Failed" "error"=`
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"cancelled":             {fmt.Errorf("updating: %w", context.Canceled), debugLine},
		"terminating namespace": {terminating, debugLine},
		"timeout":               {fmt.Errorf("updating: %w", context.DeadlineExceeded), errorLine},
		"forbidden":             {forbidden, errorLine},
		"no error value":        {nil, errorLine},
	} {
		var line string
		logger := funcr.New(func(_, args string) { line = args }, funcr.Options{Verbosity: 1})
		DemoteExpectedErrors(logger).WithName("controller").WithValues("name", "report").Error(c.err, "Failed")
		if !strings.HasPrefix(line, c.want) {
			t.Errorf("%s: got %s, want the prefix %s", name, line, c.want)
		}
	}
}
