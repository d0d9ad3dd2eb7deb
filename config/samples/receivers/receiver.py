# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A sample receiver for a Webhook provider. It writes one ticket file each time an item becomes
# overdue. Set WHSEC to the provider's signing key. See docs/providers/webhook.md#writing-a-receiver.
#
#   pip install flask
#   WHSEC=whsec_... TICKETS=tickets PORT=8080 python receiver.py
import base64
import hashlib
import hmac
import os
import time
from pathlib import Path

from flask import Flask, request

WHSEC = os.environ.get("WHSEC")
KEYS = [base64.b64decode(key.removeprefix("whsec_")) for key in (WHSEC or "").split()]
TICKETS = Path(os.environ.get("TICKETS", "tickets"))
app = Flask(__name__)


def signed(key: str, stamp: str, body: bytes) -> bool:
    """Return whether the request has a valid signature and a timestamp within five minutes."""
    if not stamp.isdecimal() or abs(time.time() - int(stamp)) > 300:
        return False
    given = request.headers.get("webhook-signature", "").encode().split()
    text = f"{key}.{stamp}.".encode() + body
    wanted = [b"v1," + base64.b64encode(hmac.new(k, text, hashlib.sha256).digest()) for k in KEYS]
    return any(hmac.compare_digest(w, g) for w in wanted for g in given)


@app.post("/")
def receive() -> tuple[str, int]:
    body, key = request.get_data(), request.headers.get("webhook-id", "")
    if not request.is_json:  # application/cloudevents+json counts as JSON.
        return "use the format CloudEvents or JSON", 415
    if WHSEC is not None and not signed(key, request.headers.get("webhook-timestamp", ""), body):
        return "missing or invalid signature", 401
    event = request.get_json()
    # Accept and ignore all other events, such as the reminders and escalations of the same deadline.
    if event["type"] != "dev.workitem.overdue.v1" or event["data"].get("digest"):
        return "", 204
    # The file is named after the idempotency key, so one write creates the ticket and records the key.
    # In a database, use a unique column for the key. Keep each key for at least idempotency.window.
    try:
        with open(TICKETS / hashlib.sha256(key.encode()).hexdigest(), "x", encoding="utf-8") as ticket:
            ticket.write(event["data"]["title"] + "\n")
    except FileExistsError:
        pass  # The request is a duplicate.
    return "", 204


if __name__ == "__main__":
    if WHSEC is None:
        app.logger.warning("WHSEC is not set, so signatures are not verified")
    TICKETS.mkdir(parents=True, exist_ok=True)
    app.run(port=int(os.environ.get("PORT", "8080")))
