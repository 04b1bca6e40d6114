# SPDX-License-Identifier: GPL-3.0-or-later
"""Metadata and the trace context, from a request to searches, reports, an external service and the feed."""
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import PAYEE, PAYER, HttpDaemon, curl, transfer
from hosts.harness import running_cluster
from outbox.consumer import Consumer
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.failures import STALE_VIEW, TRANSIENT

TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736"
TRACE = f"00-{TRACE_ID}-00f067aa0ba902b7-01"
OTHER_TRACE = TRACE.replace("4bf9", "1111")
METADATA = {"order": "1042", "Shop.name": 'Café "李" \\', "coupon": "", "z-9": "a=b", "shop_id": "1", "shopId": "2\nkey forged"}


def contexts(client, subject):
    """The context of each type of event of a payment."""
    return {event["type"].split(".", 1)[1][:-3]: (event["data"].get("metadata"), event.get("traceparent"))
            for event in Consumer().read(client).events if event.get("subject") == subject}


def found(daemon, text):
    return sorted(row["key"] for row in daemon.json("payment", "list", "--filter", text)["payments"])


def it_reaches_searches_reports_and_the_feed(daemon):
    equal(daemon.curl("Submit", transfer("first", metadata=METADATA), "-H", f"TraceParent: {TRACE}")[0], 200)
    equal(daemon.curl("Submit", transfer("first", metadata={"order": "7"}, traceparent=OTHER_TRACE))[1]["duplicate"], True)
    daemon.ctl("submit", "--from", PAYER, "--to", PAYEE, "--amount", "1.00", "--key", "second", "--meta", "order=10429", "--traceparent", OTHER_TRACE)
    daemon.curl("Submit", transfer("plain"))
    for rebuilt in False, True:
        if rebuilt:
            daemon.stop()
            for file in daemon.data.glob("payments.sqlite*"):
                file.unlink()
            daemon.start()
        for text, keys in {"meta:order=1042": ["first"], "meta:order=1042*": ["first", "second"], "meta:der=1042": [], "meta:*=1042*": ["first", "second"], "not meta:order": ["plain"],
                           "cafe": ["first"], "李": ["first"], "10429": ["second"], TRACE_ID: ["first"], OTHER_TRACE: ["second"], "929d": []}.items():
            eventually(lambda: equal((text, found(daemon, text)), (text, keys)))
    equal(contexts(daemon.client, "first"), dict.fromkeys(["branch.booked", "payment.committed"], (METADATA, TRACE)))
    equal(contexts(daemon.client, "plain")["payment.committed"], (None, None))
    shown = daemon.json("payment", "show", TRACE_ID)
    equal((shown["metadata"], shown["traceparent"]), (METADATA, TRACE))
    equal(daemon.curl("GetPayment", '{"text": "first"}')[1]["payment"]["payment"]["metadata"], METADATA)
    for command in ("payment", "show"), ("tx", "show"), ("report", "payment"):
        matches(f"(?s)order=1042.*{TRACE}", daemon.ctl(*command, "first"))
    assert "\nkey forged" not in daemon.ctl("payment", "show", "first") + daemon.ctl("tx", "show", "first")


def it_stays_with_payments_that_wait_fail_or_follow(daemon):
    context = "--meta", "order=1", "--traceparent", TRACE
    accounts, later = ("--from", PAYER, "--to", PAYEE), str(date.today() + timedelta(days=5))
    daemon.ctl("submit", *accounts, "--amount", "1.00", "--key", "rent", "--execution-date", later, *context)
    daemon.restart()
    eventually(lambda: equal(found(daemon, "meta:order=1 state:scheduled"), ["rent"]))
    daemon.ctl("scheduled", "cancel", "rent", "--reason", "It was paid in cash")
    equal(contexts(daemon.client, "rent"), {"request.refused": ({"order": "1"}, TRACE)})
    daemon.ctl("submit", *accounts, "--amount", "900000.00", "--key", "unfunded", *context, codes=(1,))
    eventually(lambda: equal(contexts(daemon.client, "unfunded"), {"payment.aborted": ({"order": "1"}, TRACE)}))
    for key, own, expected in ("inherits", (), {"order": "1"}), ("own", ("--meta", "parcel=2"), {"parcel": "2"}):
        daemon.ctl("submit", *accounts, "--amount", "5.00", "--key", f"card-{key}", "--type", "card-authorise", "--wait", "applied", *context)
        daemon.ctl("submit", "--type", "card-capture", "--of", f"card-{key}", "--key", key, "--wait", "applied", *own)
        equal(contexts(daemon.client, key)["payment.committed"], (expected, None))


def invalid_context_is_rejected_except_in_the_header(daemon):
    largest = {f"{number:040}": "é" * 70 for number in range(16)}
    for pattern, fields in [("16", {"metadata": largest | {"one": "more"}}), ("metadata key", {"metadata": {"k" * 41: "v"}}),
                            ("metadata key", {"metadata": {'a"b': "v"}}), ("metadata key", {"metadata": {"": "v"}}),
                            ("metadata.k is 141 bytes", {"metadata": {"k": "v" * 141}}), ("traceparent must", {"traceparent": TRACE.upper()})]:
        status, error = daemon.curl("Submit", transfer("k", **fields))
        equal(status, 400)
        matches(pattern, error["message"])
    for pattern, *options in ("KEY=VALUE", "--meta", "order"), ("twice", "--meta", "a=1", "--meta", "a=2"), ("UTF-8", "--meta", b"a=\xff".decode(errors="surrogateescape")):
        matches(pattern, daemon.error("submit", "--demo", *options))
    equal(daemon.paid(), 0)
    for key, fields, header, expected in [("largest", {"metadata": largest}, "é", (largest, None)), ("zero", {}, TRACE.replace(TRACE_ID, "0" * 32), (None, None)),
                                          ("later", {}, f"cc{TRACE[2:]}-more", (None, TRACE)), ("both", {"traceparent": TRACE}, OTHER_TRACE, (None, TRACE))]:
        equal(daemon.curl("Submit", transfer(key, **fields), "-H", f"traceparent: {header}")[1]["outcome"], "OUTCOME_COMMIT")
        equal(contexts(daemon.client, key)["payment.committed"], expected)


def concurrent_retries_of_a_transfer_pay_once(daemon):
    with ThreadPoolExecutor(24) as pool:
        replies = list(pool.map(lambda number: daemon.curl("Submit", transfer(f"key-{number // 4}"))[1], range(48)))
    equal({reply.get("outcome") for reply in replies}, {"OUTCOME_COMMIT"})
    equal(len({json.dumps(reply["xid"]) for reply in replies}), 12)
    eventually(lambda: equal(daemon.paid(), 12 * 1250))


def it_passes_a_standby_gateway(cluster):
    standby = cluster.standby()
    standby.stop()
    url = json.loads(standby.launch("--http", "127.0.0.1:0").wait_for_line("{"))["http"]
    cluster.wait_until_healthy()
    body = transfer("first", "B-000001", "C-000001", metadata=METADATA)
    eventually(lambda: equal(curl(url, cluster.token_file.read_text().strip(), "Submit", body, "-H", f"traceparent: {TRACE}")[1].get("outcome"), "OUTCOME_COMMIT"),
               retrying=[TRANSIENT, STALE_VIEW])
    eventually(lambda: equal(contexts(standby.client, "first").get("payment.committed"), (METADATA, TRACE)))


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [it_passes_a_standby_gateway]),
              daemon=(HttpDaemon, [it_reaches_searches_reports_and_the_feed, it_stays_with_payments_that_wait_fail_or_follow,
                                   invalid_context_is_rejected_except_in_the_header, concurrent_retries_of_a_transfer_pay_once]))
