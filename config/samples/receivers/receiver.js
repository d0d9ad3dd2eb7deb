// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// A sample receiver for a Webhook provider with format: JSON and idempotency.mode: Keyed. It verifies
// the signature and writes one ticket file per event.
//
//   npm install express
//   WHSEC=whsec_... TICKETS=tickets PORT=8080 node receiver.js
const crypto = require("node:crypto");
const fs = require("node:fs");
const path = require("node:path");
const express = require("express");

const keys = process.env.WHSEC.split(/\s+/).map((key) => Buffer.from(key.replace("whsec_", ""), "base64"));
const tickets = process.env.TICKETS ?? "tickets";
const app = express();

// signed reports whether the request has a valid signature and a timestamp within five minutes.
function signed(req) {
  const id = req.get("webhook-id") ?? "", stamp = req.get("webhook-timestamp") ?? "";
  if (!/^\d+$/.test(stamp) || Math.abs(Date.now() / 1000 - Number(stamp)) > 300) return false;
  const given = (req.get("webhook-signature") ?? "").split(" ").map((s) => Buffer.from(s));
  return keys.some((key) => {
    const mac = crypto.createHmac("sha256", key).update(`${id}.${stamp}.`).update(req.body).digest("base64");
    const wanted = Buffer.from("v1," + mac);
    return given.some((g) => g.length === wanted.length && crypto.timingSafeEqual(g, wanted));
  });
}

// The signature covers the raw body, so verify it before parsing.
app.post("/", express.raw({ type: "application/json" }), (req, res) => {
  if (!Buffer.isBuffer(req.body) || !signed(req)) return res.sendStatus(401);
  const event = JSON.parse(req.body);
  if (event.type === "dev.workitem.test.v1") return res.sendStatus(204);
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

fs.mkdirSync(tickets, { recursive: true });
app.listen(Number(process.env.PORT ?? 8080), "127.0.0.1");
