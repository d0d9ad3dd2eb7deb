# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# image.sh runs ko with this configuration.
defaultLdflags:
- -s -w -buildid=
- -X {{ .Env.MODULE }}/internal/version.version={{ .Env.VERSION }}
- -X {{ .Env.MODULE }}/internal/version.commit={{ .Env.COMMIT }}
