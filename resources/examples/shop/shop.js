// SPDX-License-Identifier: GPL-3.0-or-later
// A small shop that takes payments through Indoubt's HTTP API. The manual's guide "Build a shop" explains it.
import fs from "node:fs";
import http from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { Webhook } from "standardwebhooks";
import { Api } from "./api.js";

const read = (path) => fs.readFileSync(path, "utf8").trim();
const connect = (tokenFile) => new Api({
  baseUrl: process.env.INDOUBT_URL ?? "http://127.0.0.1:8472",
  securityWorker: () => ({ headers: { Authorization: `Bearer ${read(tokenFile)}` } }),
}).payments;
const payments = connect("shop.token");
const timeout = () => ({ signal: AbortSignal.timeout(5000) });
const stateOf = (reply) => (reply.status ?? "unknown").replace("PAYMENT_STATUS_", "").toLowerCase();
const isOwnKey = (key = "") => /^[a-zA-Z0-9-]+$/.test(key);
const isUnfinished = (state) => ["unknown", "in_progress", "stuck", "forced", "damaged"].includes(state);
const termsOf = ({ follows, creditor, amount }) => JSON.stringify([follows ?? creditor?.account, BigInt(amount.minor).toString(), amount.currency]);

// These files stand for the tables of the shop's database. They survive a crash of the process, but not a power cut.
const fileOf = (table, name) => `${table}/${Buffer.from(name).toString("base64url")}`;
function store(table, name, value) {
  fs.writeFileSync("row.tmp", value);
  fs.renameSync("row.tmp", fileOf(table, name));
}

// An application cannot open accounts, so this needs a user's token.
async function open(node, account, holder, postedMinor) {
  const office = fs.existsSync("office.token") ? connect("office.token") : payments;
  const reply = await office.openAccounts({ node, lines: [{ account, holder, currency: "EUR", postedMinor }] }, timeout());
  if (reply.warnings) throw new Error(reply.warnings[0].text);
  console.log(account, "is open");
}

// Without an answer, the payment may have been made. Only the same request with the same key finds that out safely.
async function submit(payment) {
  if (!isOwnKey(payment.idempotencyKey)) throw new Error("a key has only letters, digits and hyphens");
  fs.appendFileSync(fileOf("requests", payment.idempotencyKey), termsOf(payment) + "\n");
  for (let attempt = 1; attempt <= 3; ++attempt) {
    try {
      const reply = await payments.submit({ payment, wait: "WAIT_APPLIED" }, timeout());
      if (!isUnfinished(stateOf(reply))) return console.log(payment.idempotencyKey, stateOf(reply), reply.refusal ?? "");
    } catch (failure) {
      if (failure.status < 499 && ![408, 429].includes(failure.status)) throw failure;
    }
    await sleep(200 * attempt);
  }
  throw new Error(`the result of ${payment.idempotencyKey} is unknown; repeat the command with the same key`);
}

const begin = (type) => (idempotencyKey, customer, minor) =>
  submit({ idempotencyKey, type, debtor: { account: customer }, creditor: { account: "shop" }, amount: { minor, currency: "EUR" } });
const followUp = (type) => (idempotencyKey, follows, minor) => submit({ idempotencyKey, type, follows, amount: { minor, currency: "EUR" } });

// An event says only that a payment has changed. Its state comes from the ledger, so repeated and late events do no harm.
// A payment counts only if it has the payee and the amount that the shop asked for, because all users' tokens share their keys.
async function refresh(idempotencyKey) {
  const requests = fileOf("requests", idempotencyKey);
  const page = await payments.getPayment({ idempotencyKey, statusOnly: true }, timeout());
  const { payment } = page.payment;
  if (fs.existsSync(requests))
    store("orders", idempotencyKey, `${idempotencyKey} ${read(requests).split("\n").includes(termsOf(payment)) ? stateOf(page) : "foreign"}`);
  const { follows } = payment;
  return page.hasEveryPayment && !isUnfinished(stateOf(page)) && (!follows || refresh(follows));
}

async function receive(request, response) {
  try {
    if (!(request.headers["content-length"] < 100_000)) throw new Error("the request is too large");
    const body = Buffer.concat(await request.toArray()).toString();
    const event = new Webhook(read("webhook.secret")).verify(body, request.headers);
    const key = [event.subject, event.data.follows].find(isOwnKey);
    if (key) store("inbox", event.id, key);
    response.writeHead(204).end();
  } catch (failure) {
    response.writeHead(400).end(failure.message);
  }
}

async function listen(port) {
  http.createServer(receive).listen(port, "127.0.0.1", () => console.log("listening on", port));
  for (; ; await sleep(200))
    for (const name of fs.readdirSync("inbox")) if (await refresh(read(`inbox/${name}`)).catch(complain)) fs.rmSync(`inbox/${name}`);
}

function complain(failure) {
  console.error(failure.error?.details?.[0].debug.metadata?.cause ?? "Error", failure.error?.message ?? failure.message);
  process.exitCode = 1;
}

const orders = async () => console.log(fs.readdirSync("orders").map((name) => read(`orders/${name}`)).sort().join("\n"));
const commands = { open, listen, orders, pay: begin("transfer"), authorise: begin("card-authorise"), capture: followUp("card-capture"),
                   refund: followUp("refund"), return: followUp("return") };
const [name, ...parameters] = process.argv.slice(2);
for (const table of ["inbox", "orders", "requests"]) fs.mkdirSync(table, { recursive: true });
if (commands[name]?.length === parameters.length) await commands[name](...parameters).catch(complain);
else complain(new Error("usage: open NODE ACCOUNT HOLDER CENTS | pay|authorise KEY CUSTOMER CENTS | capture|refund|return KEY ORIGINAL CENTS | listen PORT | orders"));
