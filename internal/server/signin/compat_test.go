// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"k8s.io/utils/clock"
)

func TestSignInFinishesWithOnlyTheLegacyCookie(t *testing.T) {
	t.Parallel()
	s := &Server{Options: Options{URL: "https://board.example.com", Clock: clock.RealClock{}}}
	stored := httptest.NewRecorder()
	if err := s.writeCookie(stored, legacyLoginCookie, login{State: "own"}, loginLifetime); err != nil {
		t.Fatal(err)
	}
	response := http.Response{Header: stored.Header()}
	for state, wantFound := range map[string]bool{"own": true, "other": false} {
		req := httptest.NewRequest(http.MethodGet, "/callback?state="+state, nil)
		for _, cookie := range response.Cookies() {
			req.AddCookie(cookie)
		}
		if _, err := s.takeLogin(httptest.NewRecorder(), req); (err == nil) != wantFound {
			t.Errorf("state %s: got the error %v, want a sign-in: %t", state, err, wantFound)
		}
	}
}
