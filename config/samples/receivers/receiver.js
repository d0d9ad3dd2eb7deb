// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// A sample receiver for a Webhook provider. It writes one ticket file each time an item becomes
// overdue. Set WHSEC to the provider's signing key. See docs/providers/webhook.md#writing-a-receiver.
//
//   npm install express standardwebhooks
//   WHSEC=whsec_... TICKETS=tickets PORT=8080 node receiver.js
const crypto = require("node:crypto");
const fs = require("node:fs");
const path = require("node:path");
const express = require("express");
const { Webhook } = require("standardwebhooks");

const verifiers = process.env.WHSEC?.trim().split(/\s+/).map((key) => new Webhook(key));
const tickets = process.env.TICKETS ?? "tickets";
const app = express();

// isSigned reports whether the request has a valid signature and a timestamp within five minutes.
function isSigned(req) {
  return verifiers.some((verifier) => {
    try {
      verifier.verify(req.body, req.headers, { jsonParse: false });
      return true;
    } catch {
      return false;
    }
  });
}

// The signature covers the raw body, so verify it before parsing.
app.post("/", express.raw({ type: ["application/cloudevents+json", "application/json"] }), (req, res) => {
  if (!Buffer.isBuffer(req.body)) return res.status(415).send("use the format CloudEvents or JSON");
  if (verifiers && !isSigned(req)) return res.status(401).send("missing or invalid signature");
  const event = JSON.parse(req.body);
  // Accept and ignore all other events, such as the reminders and escalations of the same deadline.
  if (event.type !== "dev.workitem.overdue.v1" || event.data.digest) return res.sendStatus(204);
  // The file is named after the idempotency key, so one write creates the ticket and records the key.
  // In a database, use a unique column for the key. Keep each key for at least idempotency.window.
  const name = crypto.createHash("sha256").update(req.get("webhook-id")).digest("hex");
  try {
    fs.writeFileSync(path.join(tickets, name), event.data.title + "\n", { flag: "wx" });
  } catch (err) {
    if (err.code !== "EEXIST") throw err; // EEXIST means that the request is a duplicate.
  }
  res.sendStatus(204);
});

if (!verifiers) console.warn("WHSEC is not set, so signatures are not verified");
fs.mkdirSync(tickets, { recursive: true });
app.listen(Number(process.env.PORT ?? 8080), "127.0.0.1");
