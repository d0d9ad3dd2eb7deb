# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# image.sh runs ko with this configuration.
defaultLdflags:
- -s -w -buildid=
- -X {{ .Env.MODULE }}/internal/telemetry/version.version={{ .Env.VERSION }}
- -X {{ .Env.MODULE }}/internal/telemetry/version.commit={{ .Env.COMMIT }}
