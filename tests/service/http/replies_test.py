# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests and replies that an application could misread. Statuses are compared with what the test has done, and with `payment show`."""
import json
import sys
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from brokers.publishing import read_feed
from hosts.harness import running_cluster
from http_test import PAYEE, PAYER, HttpDaemon, response_on, transfer
from support.api import SERVICE, operator
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.connect import PATH, post
from support.failures import STALE_VIEW, TRANSIENT


def euros(minor):
    return {"minor": minor, "currency": "EUR"}


def follow_up(kind, original, **fields):
    return {"type": kind, "follows": original, "debtor": {}, "creditor": {}} | fields


def submit(daemon, key, **changes):
    return daemon.ok("Submit", **json.loads(transfer(key, **changes)))


def expect(daemon, state, key, **changes):
    reply, status = submit(daemon, key, **changes), "PAYMENT_STATUS_" + state.upper().replace("-", "_")
    equal(reply.get("status"), status)
    eventually(lambda: equal([daemon.json("payment", "show", reply["id"])[name] for name in ("key", "state")], [key, state]))
    for query in {"idempotencyKey": key}, {"id": reply["id"]}:
        page = daemon.ok("GetPayment", **query)
        equal((page["status"], page["id"], page.get("matchedLoosely")), (status, reply["id"], None))
    return reply


def a_key_is_never_matched_loosely(daemon):
    paid = expect(daemon, "paid", "order-10", refs={"reference": "order-2"})
    for key in "order-1", "ORDER-10", "order-10 ", "order-2", paid["id"], "*":
        equal(daemon.post("GetPayment", idempotencyKey=key)[0], 404)
    for text, loosely in ("order-1", True), ("ORDER-10", True), ("order-2", True), ("order-10", None), (paid["id"], None):
        equal(daemon.ok("GetPayment", text=text).get("matchedLoosely"), loosely)
    for query in {}, {"id": "order-10"}, {"id": paid["id"][:12]}, {"text": "order-10", "idempotencyKey": "order-1"}:
        equal(daemon.post("GetPayment", **query)[0], 400)
    expect(daemon, "failed", "order-3", amount=euros(10**9))
    expect(daemon, "paid", "order-3")
    daemon.restart()
    eventually(lambda: equal(daemon.ok("GetPayment", idempotencyKey="order-3")["status"], "PAYMENT_STATUS_PAID"))


def each_reply_has_the_status_of_the_page(daemon):
    daemon.load_rules("rule large 60 amount>=100\nrule huge 100 amount>=1000\n")
    daemon.ctl("account", "open", "poor", "--node", "C")
    later, large, card = {"executionDate": "2100-01-01"}, {"amount": euros(20_000), "metadata": {"order": "7"}}, {"type": "card-authorise"}
    for _ in range(2):
        expect(daemon, "paid", "plain")
        expect(daemon, "failed", "poor", payer="poor")
        expect(daemon, "scheduled", "later", **later)
        expect(daemon, "rejected", "huge", amount=euros(200_000))
        expect(daemon, "authorised", "card", **card)
        held = expect(daemon, "held", "large", **large)
    equal((held["applied"], len(daemon.ok("ListTransactions", filter="meta:order=7", payments=True)["transactions"])), (True, 1))
    daemon.ctl("review", "release", "large", "--reason", "known")
    eventually(lambda: equal(daemon.ok("GetPayment", id=held["id"])["status"], "PAYMENT_STATUS_PAID"))
    expect(daemon, "paid", "large", **large)
    daemon.ctl("scheduled", "cancel", "later", "--reason", "not needed")
    for changes in later, {}:
        matches("PAYMENT_CANCELLED", daemon.post("Submit", **json.loads(transfer("later", **changes))))
    equal(daemon.ok("GetPayment", idempotencyKey="later")["status"], "PAYMENT_STATUS_CANCELLED")
    expect(daemon, "paid", "capture", **follow_up("card-capture", "card"))
    expect(daemon, "captured", "card", **card)
    for key, minor, state in ("some", 250, "partly-refunded"), ("rest", 1000, "refunded"):
        expect(daemon, "paid", key, **follow_up("return", "plain", amount=euros(minor)))
        expect(daemon, state, "plain")
    unrecorded = submit(daemon, "more", **follow_up("return", "plain"))
    equal((unrecorded["status"], unrecorded.get("id")), ("PAYMENT_STATUS_REJECTED", None))

    items = [{"id": number, "wait": "WAIT_APPLIED", "payment": {"idempotency_key": key, "amount": euros(1250), "debtor": {"account": PAYER},
                                                                "creditor": {"account": PAYEE}}} for number, key in enumerate(["plain", "new", "large"])]
    stream = daemon.client.channel.stream_stream(f"/{SERVICE.full_name}/Pay")(iter([operator.PayRequest(items=items).SerializeToString()]), 60, daemon.client.metadata)
    last = {result.id: result.cause or result.reply.status for reply in map(operator.PayReply.FromString, stream) for result in reply.results}
    equal(last, {0: operator.PAYMENT_STATUS_REFUNDED, 1: operator.PAYMENT_STATUS_PAID, 2: "KEY_REUSED"})


def an_unfinished_payment_is_neither_paid_nor_failed(daemon):
    daemon.ctl("fault", "add", *"drop COMMIT from T to B always".split())
    for until in "WAIT_NONE", "WAIT_DECIDED":
        equal(daemon.ok("Submit", **json.loads(transfer(until)) | {"wait": until})["status"], "PAYMENT_STATUS_IN_PROGRESS")
    daemon.ctl("fault", "add", *"crash after force COMMIT at T".split())
    matches("IN_PROGRESS|STUCK", submit(daemon, "lost")["status"])
    equal(daemon.post("Submit", **json.loads(transfer("lost")))[0], 503)
    matches("IN_PROGRESS|STUCK", daemon.ok("GetPayment", idempotencyKey="lost")["status"])


def check_reused_keys(call, payer, payee):
    """`payer` and `payee` are pairs of a node and an account."""
    def send(key, minor, with_legs, **fields):
        legs = [{"node": node, "account": account, "kind": f"LEG_KIND_{kind}", "amount": euros(minor)} for (node, account), kind in ((payer, "DEBIT"), (payee, "CREDIT"))]
        return call("Submit", **json.loads(transfer(key, payer[1], payee[1], amount=euros(minor), legs=legs if with_legs else [], **fields)))

    for with_legs in False, True:
        for date, status in ("", "PAYMENT_STATUS_PAID"), ("2100-01-01", "PAYMENT_STATUS_SCHEDULED"):
            attempt = partial(send, f"{with_legs}{date}", with_legs=with_legs, executionDate=date)
            eventually(lambda: equal(attempt(5)[1].get("status"), status), retrying=[TRANSIENT, STALE_VIEW])
            for minor, cause in (6, {"metadata": {"cause": "KEY_REUSED"}}), (-6, {}):
                code, error = attempt(minor)
                equal((code, error["details"][0]["debug"]), (400, {"reason": "INVALID_ARGUMENT", "domain": "indoubt"} | cause))


def a_reused_key_differs_from_a_typo(daemon):
    check_reused_keys(daemon.post, ("A", PAYER), ("B", PAYEE))
    equal(daemon.json("submit", "--demo", "--key", "True", codes=(1, 2))["error"]["cause"], "KEY_REUSED")


def an_absent_limit_is_no_limit(daemon):
    def open_accounts(**changes):
        lines = [{"account": name, "holder": "Ana", "currency": "EUR", "postedMinor": 5000} | fields for name, fields in changes.items()]
        return [(one["account"], one["kind"], one["fields"]) for one in daemon.ok("OpenAccounts", node="A", lines=lines).get("warnings", [])]

    equal(open_accounts(absent={}, null={"limit_minor": None}, zero={"limitMinor": 0}), [("zero", "KIND_ZERO_LIMIT", ["limit_minor"])])
    equal(open_accounts(absent={}), [])
    equal(open_accounts(absent={"postedMinor": 1}, null={"holder": "Ben"}), [("null", "KIND_OTHER_HOLDER", ["holder"]), ("absent", "KIND_OTHER_SETTINGS", ["posted_minor"])])
    binary = daemon.client.call("OpenAccounts", node="A", lines=[{"account": f"binary{n}", "currency": "EUR", "posted_minor": 5000} for n in range(1200)])
    equal((len(binary.warnings), binary.warning_count), (1000, 1200))
    equal([submit(daemon, name, payer=name).get("refusal") for name in ("absent", "null", "zero", "binary0")], [None, None, *["REFUSAL_OVER_LIMIT"] * 2])
    for limit, refusal in ("12.49", "REFUSAL_OVER_LIMIT"), ("12.50", None), ("0", "REFUSAL_OVER_LIMIT"), ("none", None):
        daemon.ctl("account", "set", "zero", "--payment-limit", limit, "--reason", "asked")
        equal(submit(daemon, limit, payer="zero").get("refusal"), refusal)
    daemon.run("account", "set", "zero", "--payment-limit=-0.01", "--reason", "typo", codes=(2,))
    for fields in {"limitMinor": 0}, {"limitMinor": -2, "reason": "typo"}:
        equal(daemon.post("SetAccount", account="zero", actor="ana", **fields)[0], 400)
    daemon.restart()
    equal(submit(daemon, "restarted", payer="zero")["status"], "PAYMENT_STATUS_PAID")


def a_shared_name_needs_its_own_bank(daemon):
    replies = [daemon.ok("OpenAccounts", node=node, lines=[{"account": "shop", "currency": "EUR"}]) for node in "AB"]
    equal([[one["kind"] for one in reply.get("warnings", [])] for reply in replies], [[], ["KIND_OTHER_NODE"]])
    for creditor in {"account": "shop"}, {"account": "shop@ELBEDEH1"}, {"account": "shop", "bic": "ELBEDEH1"}:
        equal(daemon.curl("Submit", transfer("unclear", creditor=creditor))[0], 400)
    for minor, creditor in (1, {"account": "shop@BLACLUL0XXX"}), (20, {"account": "shop", "bic": "BLACLUL0XXX"}), (300, {"account": "shop@HAFBDEH0"}):
        submit(daemon, str(minor), creditor=creditor, amount=euros(minor))
    equal([daemon.client.balances()[node, "shop"] for node in "AB"], [300, 21])


def a_doubtful_amount_moves_nothing(daemon):
    for number in "120.00", '"120.00"', "120.000", "1.2000e2", "9007199254740993.0":
        matches("minor units", daemon.curl("Submit", transfer("k").replace("1250", number))[1].get("message"))
    matches("minor units", daemon.curl("OpenAccounts", '{"node": "A", "lines": [{"account": "x", "currency": "EUR", "posted_minor": 500.00}]}')[1].get("message"))
    for number in "1250.0", "1.25E3", '"1250"':
        equal(daemon.curl("Submit", transfer("k", metadata={"minor": "1.00"}).replace("1250", number))[1]["status"], "PAYMENT_STATUS_PAID")
    for amount in None, {}, [], "", 0, euros(None):
        equal(daemon.curl("Submit", transfer("back", **follow_up("return", "k", amount=amount)))[0], 400)
    equal(daemon.paid(), 1250)
    daemon.ok("Submit", wait="WAIT_APPLIED", payment=follow_up("return", "k", idempotencyKey="back", metadata={"amount": "all"}))
    equal(daemon.paid(), 0)


def pages_equal_the_stream(daemon):
    for number in range(20):
        submit(daemon, str(number))
    listed, page = [], {"position": "start"}
    while not page.get("caughtUp"):
        page = daemon.ok("ListEvents", position=page["position"], limit=7)
        assert 0 < len(page["events"]) <= 7
        listed += [event["json"].encode() for event in page["events"]]
    equal(listed, read_feed(daemon.client))
    equal(daemon.ok("ListEvents", position=page["position"], waitMs=50).get("events"), None)
    for fields in {"waitMs": 30_001}, {"types": ["payment.paid"]}, {"position": "A:1:999999"}:
        equal(daemon.post("ListEvents", **fields)[0], 400)
    with ThreadPoolExecutor(33) as pool:
        calls = [pool.submit(daemon.post, "ListEvents", position=page["position"], types=["payment.committed"], waitMs=30_000) for _ in range(33)]
        refused, waiting = wait(calls, return_when=FIRST_COMPLETED)
        equal([call.result()[0] for call in refused], [429])
        submit(daemon, "awaited")
        equal({json.loads(call.result()[1]["events"][0]["json"])["subject"] for call in waiting}, {"awaited"})


def an_account_keeps_its_id(daemon):
    daemon.ctl("account", "open", "1001", "--node", "C", "--balance", "100")
    submit(daemon, "before", payer="1001")
    daemon.ctl("account", "set", "1001", "--bank", "ELBEDEH1")
    daemon.restart()
    submit(daemon, "after", payer="1001@ELBEDEH1")
    daemon.ctl("account", "freeze", "1001", "--reason", "asked")
    data = [json.loads(event)["data"] for event in read_feed(daemon.client)]
    ids = [part["account_id"] for one in data for part in one.get("legs", [one]) if part["account"] == ".. 01"]
    equal(ids, ids[:1] * 7)


def headers_follow_the_specifications(daemon):
    for scheme, status in ("bearer ", 200), ("BEARER  ", 200), ("Bearer", 401), ("Basic ", 401):
        equal(post(daemon.ready["http"], "GetClock", {}, scheme + daemon.owner_token)[0], status)
    head, body = f"POST {PATH}Submit HTTP/1.1\r\nHost: test\r\nConnection: close\r\nContent-Type: application/json\r\n", transfer("k")
    for header, challenge in ("", ""), ("Authorization: Bearer wrong\r\n", ', error="invalid_token"'):
        with daemon.open_socket(f"{head}{header}Content-Length: 2\r\n\r\n{{}}".encode()) as connection:
            matches(f'WWW-Authenticate: Bearer realm="indoubt"{challenge}\r\n', connection.makefile("rb").read().decode())
    length, chunked, chunks = f"Content-Length: {len(body)}", "Transfer-Encoding: chunked", f"{len(body):x}\r\n{body}\r\n0\r\n\r\n"
    for headers, sent in [(f"{length}\r\ncontent-length: 2", body), (f"{length}, 2", body), (f"{length}\r\n{chunked}", chunks),
                          (f"{chunked}\r\nTransfer-Encoding: gzip", chunks), (f"{length}\r\nTransfer-Encoding : chunked", body)]:
        request = f"{head}Authorization: Bearer {daemon.owner_token}\r\n{headers}\r\n\r\n{sent}"
        equal(response_on(daemon.open_socket(request.encode())), (400, "invalid_argument"))
    equal(daemon.paid(), 0)


def the_examples_of_the_description_work(daemon):
    description = json.loads(daemon.description())

    def check(value, schema):
        if "$ref" in schema or "allOf" in schema:
            return check(value, description["components"]["schemas"][schema.get("allOf", [schema])[0]["$ref"].split("/")[-1]])
        equal(type(value), {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool}[schema["type"]])
        assert value in schema.get("enum", [value])
        for item in value if isinstance(value, list) else []:
            check(item, schema["items"])
        for name in value if isinstance(value, dict) else []:
            if not name.endswith("Ids"):
                check(value[name], schema.get("additionalProperties") or schema["properties"][name])

    operations = {path.removeprefix(PATH): item["post"] for path, item in description["paths"].items()}
    equal(set(operations), {method.name for method in SERVICE.methods if daemon.curl(method.name, "[")[0] == 400})
    for name, operation in list(operations.items())[:7]:
        content = operation["requestBody"]["content"]["application/json"]
        for example in content["examples"].values():
            check(example["value"], content["schema"])
            check(daemon.ok(name, **example["value"]), operation["responses"]["200"]["content"]["application/json"]["schema"])
    equal(daemon.client.balances()["A", "mara"], 50_000 - 1250 - 8000 + 2000)
    check(daemon.curl("Submit", transfer("order-1"))[1], {"$ref": "CallError"})


def a_standby_gives_the_same_answers(cluster):
    standby = cluster.standby()
    standby.stop()
    url = json.loads(standby.launch("--http", "127.0.0.1:0").wait_for_line("{"))["http"]
    cluster.wait_until_healthy()

    def call(method, **fields):
        return post(url, method, fields, "bearer " + cluster.token_file.read_text().strip())

    check_reused_keys(call, ("B", "B-000001"), ("C", "C-000001"))
    eventually(lambda: equal(len(call("ListEvents", types=["payment.committed"])[1].get("events", [])), 2))
    equal(call("SetAccount", account="C-000002", limitMinor=7, actor="ana", reason="asked")[1]["account"]["limitMinor"], "7")
    equal(call("Submit", **json.loads(transfer("over", "C-000002", "B-000001")))[1].get("status"), "PAYMENT_STATUS_FAILED")


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [a_standby_gives_the_same_answers]), daemon=(HttpDaemon, [
        a_key_is_never_matched_loosely, each_reply_has_the_status_of_the_page, an_unfinished_payment_is_neither_paid_nor_failed,
        a_reused_key_differs_from_a_typo, an_absent_limit_is_no_limit, a_doubtful_amount_moves_nothing, pages_equal_the_stream,
        a_shared_name_needs_its_own_bank, an_account_keeps_its_id, headers_follow_the_specifications, the_examples_of_the_description_work]))
