// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"os"
	"strings"
	"time"
)

// FindZoneName names the time zone of now. Go calls the host's zone "Local", which means nothing to a report's reader.
func FindZoneName(now time.Time) string {
	if name := now.Location().String(); name != "Local" {
		return name
	}
	target, _ := os.Readlink("/etc/localtime")
	if _, name, ok := strings.Cut(target, "zoneinfo/"); ok {
		return name
	}
	return "local (UTC" + now.Format("-07:00 on 2006-01-02") + ")"
}
