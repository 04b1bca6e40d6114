// SPDX-License-Identifier: GPL-3.0-or-later
// Accounts in SQLite, served as indoubt.v1.Accounts. See guides/own-service.md in the manual.
// Install: npm install
"use strict";
const fs = require("node:fs");
const path = require("node:path");
const { DatabaseSync } = require("node:sqlite");
const { parseArgs } = require("node:util");
const grpc = require("@grpc/grpc-js");
const protoLoader = require("@grpc/proto-loader");

const PROTO = "proto/indoubt/v1/accounts_service.proto";
const { values: options } = parseArgs({
  options: {
    listen: { type: "string", default: "127.0.0.1:50051" },
    db: { type: "string" },
    cert: { type: "string" },
    key: { type: "string" },
    ca: { type: "string" },
  },
});

if (!options.db) throw new Error("pass --db FILE, and use the same file after a restart");
const db = new DatabaseSync(options.db, { readBigInts: true }); // Amounts are BigInt, because a Number is rounded above 2^53.
db.exec(`
  PRAGMA busy_timeout = 5000;
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;  -- A reply must survive a power failure.
  CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, currency TEXT NOT NULL, balance INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS branches (id TEXT PRIMARY KEY, state TEXT NOT NULL, reference TEXT);
  CREATE TABLE IF NOT EXISTS legs (branch TEXT NOT NULL, account TEXT NOT NULL, amount INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS branches_by_state ON branches (state);
  CREATE INDEX IF NOT EXISTS legs_by_branch ON legs (branch);
  CREATE VIEW IF NOT EXISTS holds AS SELECT legs.* FROM branches JOIN legs ON branch = id WHERE state = 'prepared';
  INSERT OR IGNORE INTO accounts VALUES ('alice', 'EUR', 100000), ('bob', 'EUR', 100000);`);
const run = (sql, ...values) => db.prepare(sql).run(...values);
const query = (sql, ...values) => db.prepare(sql).all(...values);
const sum = (holds) => holds.reduce((total, hold) => total + hold.amount, 0n);

function prepare({ branchId, legs, payment }) {
  run("INSERT INTO branches VALUES (?, 'prepared', ?)", branchId, payment?.reference ?? "");
  for (const leg of legs) {
    run("INSERT INTO legs VALUES (?, ?, ?)", branchId, leg.account, BigInt(leg.amountMinor));
    const refusal = check(leg);
    if (refusal) return { vote: "VOTE_NO", ...refusal };
  }
  return { vote: "VOTE_YES" };
}

// The balance must stay valid whichever prepared branches commit. The holds include this leg.
function check(leg) {
  const [account] = query("SELECT currency, balance FROM accounts WHERE name = ?", leg.account);
  if (leg.bank) return { reason: "REASON_UNKNOWN_ACCOUNT", text: `there are no accounts of bank ${leg.bank} here` };
  if (!account) return { reason: "REASON_UNKNOWN_ACCOUNT", text: `there is no account ${leg.account}` };
  if (account.currency !== leg.currency) return { reason: "REASON_WRONG_CURRENCY", text: `${leg.account} is in ${account.currency}` };
  const holds = query("SELECT amount FROM holds WHERE account = ?", leg.account);
  if (BigInt(leg.amountMinor) < 0n && account.balance + sum(holds.filter((hold) => hold.amount < 0n)) < 0n)
    return { reason: "REASON_INSUFFICIENT_FUNDS", text: `${leg.account} has insufficient funds` };
  if (account.balance + sum(holds.filter((hold) => hold.amount > 0n)) >= 2n ** 63n)
    return { reason: "REASON_OVER_MAXIMUM_BALANCE", text: `the balance of ${leg.account} would overflow` };
  return null;
}

function commit({ branchId }) {
  for (const { amount, account } of query("SELECT amount, account FROM holds WHERE branch = ?", branchId))
    run("UPDATE accounts SET balance = balance + ? WHERE name = ?", amount, account);
  return end(branchId, "committed");
}

function abort({ branchId }) {
  return end(branchId, "aborted");
}

function recover({ expected }) {
  const prepared = new Set(query("SELECT id FROM branches WHERE state = 'prepared'").map((row) => row.id));
  const ended = expected.filter((id) => !prepared.has(id)).map((id) => ({ branchId: id, outcome: outcome(id) }));
  return { prepared: [...prepared], ended };
}

// Book and ListCommitted are optional.
function book(request) {
  const [known] = query("SELECT state FROM branches WHERE id = ?", request.branchId);
  if (known?.state === "committed") return { vote: "VOTE_YES" };
  if (known?.state === "prepared") return { vote: "VOTE_NO", reason: "REASON_DECLINED", text: "the branch is still prepared" };
  run("DELETE FROM branches WHERE id = ?", request.branchId);
  run("DELETE FROM legs WHERE branch = ?", request.branchId);
  const reply = prepare(request);
  if (reply.vote === "VOTE_YES") commit(request);
  return reply;
}

function details(branchId) {
  const [{ reference }] = query("SELECT reference FROM branches WHERE id = ?", branchId);
  const legs = query("SELECT account, CAST(amount AS TEXT) AS amountMinor, currency FROM legs JOIN accounts ON name = account WHERE branch = ?", branchId);
  return { branchId, reference, legs };
}

function listCommitted({ ids, after, before, limit, describe }) {
  const committed = ids.filter(isCommitted);
  if (ids.length > 0) return { committed, details: describe ? committed.map(details) : [] };
  const rows = query("SELECT id FROM branches WHERE id > ? AND id < ? AND +state = 'committed' ORDER BY id LIMIT ?", after, before, BigInt(limit));
  return { committed: rows.map((row) => row.id) };
}

function end(id, state) {
  run("UPDATE branches SET state = ? WHERE id = ? AND state = 'prepared'", state, id);
  return { outcome: outcome(id) };
}

function outcome(id) {
  return isCommitted(id) ? "BRANCH_OUTCOME_COMMITTED" : "BRANCH_OUTCOME_ABORTED";
}

function isCommitted(id) {
  return query("SELECT 1 FROM branches WHERE id = ? AND state = 'committed'", id).length > 0;
}

// Each call runs in one SQLite transaction, which is committed before the reply is sent. A NO vote rolls it back.
const handler = (method) => (call, respond) => {
  try {
    db.exec("BEGIN IMMEDIATE");
    if (!(call.request.required ?? []).every(isCommitted)) {
      db.exec("ROLLBACK");
      return respond({ code: grpc.status.DATA_LOSS, details: "this database lacks a branch that the participant has committed" });
    }
    const reply = method(call.request);
    db.exec(reply.vote === "VOTE_NO" ? "ROLLBACK" : "COMMIT");
    respond(null, reply);
  } catch (error) {
    if (db.isTransaction) db.exec("ROLLBACK");
    respond({ code: grpc.status.INTERNAL, details: error.message });
  }
};

function fail(message) {
  console.error(message);
  process.exit(2);
}

function findProto(folder) {
  if (fs.existsSync(path.join(folder, PROTO))) return path.join(folder, PROTO);
  if (folder === path.dirname(folder)) fail(`cannot find ${PROTO}; copy Indoubt's proto folder next to this file`);
  return findProto(path.dirname(folder));
}

function credentials(host) {
  const files = [options.cert, options.key, options.ca].filter(Boolean);
  if (files.length === 0 && ["127.0.0.1", "localhost", "[::1]"].includes(host)) return grpc.ServerCredentials.createInsecure();
  if (files.length < 3) fail("listen on 127.0.0.1:PORT, or pass --cert, --key and --ca");
  const [cert, key, ca] = files.map((file) => fs.readFileSync(file));
  return grpc.ServerCredentials.createSsl(ca, [{ cert_chain: cert, private_key: key }], true);
}

const contract = protoLoader.loadSync(findProto(__dirname), { longs: String, enums: String, defaults: true });
const server = new grpc.Server();
server.addService(contract["indoubt.v1.Accounts"], {
  Prepare: handler(prepare),
  Commit: handler(commit),
  Abort: handler(abort),
  Recover: handler(recover),
  Book: handler(book),
  ListCommitted: handler(listCommitted),
});
const host = options.listen.replace(/:\d+$/, "");
server.bindAsync(options.listen, credentials(host), (error, port) => {
  if (error) fail(error.message);
  console.log(`listening on ${host}:${port}`);
});
