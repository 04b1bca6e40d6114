# SPDX-License-Identifier: GPL-3.0-or-later
"""A consumer of the feed that checks each event against the published schema and keeps its own books."""
import json
from collections import Counter
from datetime import datetime, timedelta

from brokers.publishing import feed_replies
from support.api import grpc
from support.cases import ROOT
from support.checks import equal, matches
from support.requirements import require_modules

require_modules("jsonschema")
from jsonschema import Draft202012Validator

# The published schema allows new properties. This copy does not, so that none stays undocumented.
SCHEMA = json.loads((ROOT / "proto/indoubt/v1/feed.schema.json").read_text(),
                    object_hook=lambda part: part | {"additionalProperties": False} if "required" in part else part)
Draft202012Validator.check_schema(SCHEMA)
VALIDATOR = Draft202012Validator(SCHEMA)
TYPES = {case["if"]["properties"]["type"]["const"] for case in SCHEMA["allOf"]}


class Consumer:
    def __init__(self, position=""):
        self.events, self.position, self.unread = [], position, []

    def take(self, reply):
        assert len(reply.events) <= 500
        for message in reply.events:
            event = json.loads(message.json)
            VALIDATOR.validate(event)
            assert event["type"] in TYPES and "\n" not in message.json
            equal((event["id"], event["type"], event["partitionkey"]), (message.id, message.type, message.partition_key))
            time = datetime(1970, 1, 1) + timedelta(microseconds=message.time_ns // 1000)
            equal(event["time"], time.isoformat(timespec="microseconds") + "Z")
            self.events.append(event)
        self.position, self.unread = reply.position, list(reply.unread_nodes)

    def read(self, client, **request):
        for reply in feed_replies(client, "ReadFeed", position=self.position, **request):
            self.take(reply)
        return self

    def fails(self, client, status, pattern, **request):
        try:
            self.read(client, **request)
        except grpc.RpcError as error:
            matches(f"^{status} .*{pattern}", f"{error.code().name} {error.details()}")
            return error.details()
        raise AssertionError(f"expected {status}")

    def distinct(self, name):
        return list({event["id"]: event for event in self.events if event["type"] == f"indoubt.{name}.v1"}.values())

    def subjects(self, name="payment.committed"):
        return sorted(event["subject"] for event in self.distinct(name))

    def balances(self):
        sums = Counter()
        for data in (event["data"] for event in self.distinct("account.changed")):
            if data["change"] == "opened":
                sums[data["node"], data["account"]] = int(data["opening_balance"]["minor"])
        for event in self.distinct("branch.booked"):
            for leg in event["data"]["legs"]:
                sums[leg["node"], leg["account"]] += int(leg["amount"]["minor"])
        return dict(sums)
