# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The signing key of the provider ops-webhook, and the token of the provider pager. Both values are public
# examples. Replace them before you use the providers.
#
# Generate a signing key, and configure the same key in the receiver:
#
#   echo "whsec_$(openssl rand -base64 32)"
#
# To rotate the key, see docs/providers/webhook.md#rotating-a-signing-key.
apiVersion: v1
kind: Secret
metadata:
  name: ops-webhook
type: Opaque
stringData:
  whsec: whsec_YSBzYW1wbGUsIG5vdCBhIHNlY3JldDogcmVwbGFjZSE=
  pager-token: Bearer not-a-real-token
