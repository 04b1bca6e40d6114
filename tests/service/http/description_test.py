# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the OpenAPI description with the daemon, and checks it with Redocly's linter."""
import json
import os
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from http_test import PAYEE, PAYER, HttpDaemon, transfer
from support.cases import run_parts
from support.checks import equal, eventually
from support.connect import PATH
from support.requirements import require, require_modules, skip

require_modules("jsonschema")
from jsonschema import Draft4Validator, RefResolver

DAY = "2026-01-05"
VALUES = {"node": "A", "account": PAYER, "reason": "test", "name": "one", "loan": "one", "subscription": "one", "payment": "one", "alert": "Node down",
          "text": "one", "label": "good", "release": True, "percent": 5, "durationS": 60, "firstDay": DAY, "lastDay": DAY, "ids": ["one"], "way": "window",
          "rule": "drop PREPARE to C", "secret": "0" * 64, "token": "1" * 64, "lines": [{"account": "new", "currency": "EUR"}],
          "Submit.payment": json.loads(transfer("two"))["payment"], "ClosePayment.result": "RESULT_PAID", "Order.action": "ORDER_ACTION_RETRY",
          "ControlNode.action": "NODE_ACTION_RESUME", "ChangePeople.change": "PEOPLE_CHANGE_ADD", "Settle.action": "SETTLE_ACTION_SETTLE",
          "payments": ["one"], "request": {"payment": "one", "type": "return"}, "AnswerRequest.id": "one",
          "ChangeApplication.change": "CHANGE_REMOVE", "application": {"name": "shop"},
          "SetSubscription.action": "SUBSCRIPTION_ACTION_PAUSE", "RecordReconciliation.result": {"account": PAYER, "node": "A"}}
SETTINGS = {"SetAccount": {"alone": True}}  # It needs any one of several fields.
# The daemon has no external store and no invitation, so it refuses these before it looks at the field.
REFUSED_EARLIER = {("RepairStore", "reason"), ("AcceptInvitation", "secret"), ("AcceptInvitation", "token")}


def schema_of(operation):
    return operation["requestBody"]["content"]["application/json"]["schema"]


def is_valid(description, schema, value):
    return Draft4Validator(schema, resolver=RefResolver("", description)).is_valid(value)


def required_fields_are_those_that_the_daemon_needs(daemon):
    description = json.loads(daemon.description())
    values = VALUES | {"xid": daemon.ok("Submit", **json.loads(transfer("one")))["xid"]}
    for path, item in description["paths"].items():
        method = path.removeprefix(PATH)
        schema = description["components"]["schemas"][schema_of(item["post"])["$ref"].split("/")[-1]]
        common = ({"actor": "ana"} if "actor" in schema["properties"] else {}) | SETTINGS.get(method, {})
        assert (daemon.post(method, **common)[0] == 200) == is_valid(description, schema, common), method
        request = {name: values.get(f"{method}.{name}") or values[name] for name in schema.get("required", [])}
        refusals = {name: daemon.post(method, **common, **{other: request[other] for other in request if other != name}) for name in request}
        complete = daemon.post(method, **common, **request)
        for name, refusal in refusals.items():
            assert refusal[0] != 200 and (refusal == complete) == ((method, name) in REFUSED_EARLIER), (method, name, refusal)
    keyless = json.loads(transfer("three"))
    submit = schema_of(description["paths"][PATH + "Submit"]["post"])
    assert is_valid(description, submit, {"payment": {"idempotencyKey": "three"}})
    del keyless["payment"]["idempotencyKey"]
    equal((daemon.post("Submit", **keyless)[0], is_valid(description, submit, {"payment": {}})), (400, False))


def events_match_their_schemas(daemon):
    def committed_and_aborted():
        events = [json.loads(event["json"]) for event in daemon.ok("ListEvents")["events"]]
        equal({event["type"].split(".")[2] for event in events}, {"committed", "aborted", "booked", "changed"})
        return events

    description = json.loads(daemon.description())
    callback, = description["paths"][PATH + "SetSubscription"]["post"]["callbacks"]["event"].values()
    schema = schema_of(callback["post"])
    daemon.ok("Submit", **json.loads(transfer("paid")))
    daemon.ok("Submit", **json.loads(transfer("failed", PAYER, PAYEE, amount={"minor": 10**12, "currency": "EUR"})))
    for event in eventually(committed_and_aborted):
        assert is_valid(description, schema, event), event
        assert not is_valid(description, schema, event | {"data": {}}), event
        assert not is_valid(description, schema, event | {"specversion": "2.0"}), event


def the_linter_finds_nothing(daemon):
    require("node", path=None)
    linter = daemon.programs.parent / "openapi-linter/node_modules/@redocly/cli/bin/cli.js"
    if not linter.exists():
        skip("not installed: Redocly's linter; run packaging/test.sh --all")
    (daemon.directory / "openapi.json").write_bytes(daemon.description())
    offline = {"REDOCLY_TELEMETRY": "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE": "true"}
    run = subprocess.run(["node", linter, "lint", "--format", "json", "openapi.json"], cwd=daemon.directory, env=os.environ | offline, stdout=subprocess.PIPE)
    equal((json.loads(run.stdout)["problems"], run.returncode), ([], 0))


if __name__ == "__main__":
    run_parts(__doc__, daemon=(HttpDaemon, [required_fields_are_those_that_the_daemon_needs, events_match_their_schemas]),
              linter=(HttpDaemon, [the_linter_finds_nothing]))
