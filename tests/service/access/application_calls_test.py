# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls every method of the service descriptor as an application, and sets every field of the requests that it may send.

A new method must be denied unless it is listed here. A new field in one of the four permitted calls fails until it is classified.
"""
import json
import sys
from collections import defaultdict
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import DaemonWithUsers
from hosts.harness import running_cluster
from metrics_test import scrape
from support.answers import first_answer, new_request, over_grpc, over_http
from support.api import SERVICE, events, operator
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.failures import STALE_VIEW, TRANSIENT, UNKNOWN_TOKEN

from google.protobuf import descriptor_pb2  # support.api has checked that the module is installed.

PERMITTED = ("Submit", "GetPayment", "ListAccounts", "ListEvents")
REFLECTION = "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", b":\0"  # It asks for the list of services.
PARTS_OF_A_PAYMENT = {
    "Payment": ("idempotency_key type debtor creditor amount refs follows reason_code expires_at_ns metadata traceparent",
                "legs due_at_ns remark execution_date elsewhere by remark_ids queued assessment recurrence source_row by_authenticated chain_key trade"),
    "Amount": ("minor currency", "instrument"),
    "References": ("reference", "end_to_end_id instruction_id uetr message_id payment_information_id file reference_rest"),
}
# For each message, the fields that an application may set, and those that it may not.
REQUESTS = PARTS_OF_A_PAYMENT | {
    "SubmitRequest": ("payment wait", "protocol allow_duplicate allow_cancelled"),
    "Party": ("name account bic", ""),
    "GetPaymentRequest": ("idempotency_key status_only", "xid text id"),
    "ListAccountsRequest": ("", "filter limit page_token at_hlc numbers"),
    "ListEventsRequest": ("position types limit wait_ms", ""),
}
# The fields that it may receive, and those that it may not.
REPLIES = PARTS_OF_A_PAYMENT | {
    "SubmitReply": ("xid outcome refusal text text_ids duplicate applied parked_until held status id", "decided_us applied_us earlier risk"),
    "Xid": ("coordinator incarnation counter cluster", ""),
    "Party": ("account bic", "name"),
    "GetPaymentReply": ("payment follow_ups status id has_every_payment",
                        """rows similar original actions customer customer_ids advice advice_ids now_hlc complete_until incident
                        incident_ids incident_hlc matched_loosely"""),
    "Transaction": ("xid payment refusal reason reason_ids begun_hlc ended_hlc whole",
                    """whole_payment protocol state decision decision_durable decision_lsn heuristic damage damage_minor faulted ended decided_hlc
                    in_doubt_hlc last_hlc events messages forced_writes repeats traced last_event branches order orphaned decided_at pre_committed
                    decision_on_disk claimed_by accepted pre_committed_lsn request look_again_ns told_hlc order_hlc manager_log last_event_ids
                    unconfirmed_at label labelled_hlc intent stored votes_traced written_off"""),
    "PaymentFacts": ("status captured_minor refunded_minor", "superseded attempts submitted_hlc cancellation cancel_state"),
    "ListAccountsReply": ("accounts matched coverage", "next_page_token"),
    "AccountRow": ("node account name bank holder currency posted_minor held_minor limit_minor floor_minor ceiling_minor day_limit_minor kind state unopened",
                   "opening_minor changed_hlc known_hlc known_minor opened at_minor alone aliases instrument"),
    "Coverage": ("node reached as_of_ns", "unreachable_host"),
    "ListEventsReply": ("events position caught_up unread_nodes", ""),
    "FeedEvent": ("id type partition_key json time_ns subject chain", ""),
}


def is_map(field):
    return bool(field.message_type) and field.message_type.GetOptions().map_entry


def forbidden_fields(message, table, path=()):
    """Yields the path to each field that the table forbids. It fails if a message or one of its fields is not classified."""
    assert message.name in table, f"classify the fields of {message.name}"
    allowed, forbidden = (names.split() for names in table[message.name])
    unclassified = set(message.fields_by_name) ^ {*allowed, *forbidden}
    assert not unclassified, f"the table and the message {message.name} differ in {unclassified}"
    for field in message.fields:
        if field.name in forbidden:
            yield *path, field
        elif field.message_type and not is_map(field):
            yield from forbidden_fields(field.message_type, table, (*path, field))


def set_field(message, field, *inner):
    """Gives the field a value other than its default."""
    value = {field.TYPE_STRING: "x", field.TYPE_BYTES: b"x", field.TYPE_BOOL: True}.get(field.type, 1)
    if inner:
        set_field(getattr(message, field.name), *inner)
    elif field.label == field.LABEL_REPEATED:
        getattr(message, field.name).add() if field.message_type else getattr(message, field.name).append(value)
    elif field.message_type:
        getattr(message, field.name).SetInParent()
    else:
        setattr(message, field.name, value)


def check_reply(message):
    for field, value in message.ListFields():
        assert field.name in REPLIES[message.DESCRIPTOR.name][0].split(), f"the application has received {field.full_name}: {message}"
        if field.message_type and not is_map(field):
            for inner in value if field.label == field.LABEL_REPEATED else [value]:
                check_reply(inner)


def streaming_methods():
    service = descriptor_pb2.ServiceDescriptorProto()
    SERVICE.CopyToProto(service)
    return {method.name for method in service.method if method.client_streaming or method.server_streaming}


def submission(key, minor=100, **changes):
    payment = {"idempotency_key": key, "debtor": {"account": "MARA", "name": "Mara"}, "creditor": {"account": "TILL"}, "refs": {"reference": "INV-1"},
               "amount": {"minor": minor, "currency": "EUR"}, "metadata": {"order": "1"}, "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"}
    return new_request("Submit", wait="WAIT_APPLIED", payment={name: value for name, value in (payment | changes).items() if value is not None})


def set_up(run, directory):
    """`run` executes a command as the owner. Returns the tokens of the application, and of a user who can only read."""
    run("user", "add", "reader", "--token-file", directory / "reader.token")
    run("account", "open", "MARA", "--node", "A", "--holder", "Mara", "--balance", "500")
    run("account", "open", "TILL", "--node", "B", "--holder", "Shop", "--balance", "100", "--alias", "till@example.com")
    (directory / "rules.txt").write_text("rule review 60 amount>=200 amount<300\n")
    run("risk", "load", directory / "rules.txt", "--reason", "test")
    run("application", "add", "shop", "--accounts", "TILL", "--collect", "1000EUR", "--daily", "100000EUR", "--rate", "10000",
        "--token-file", directory / "shop.token")
    return [(directory / f"{name}.token").read_text().strip() for name in ("shop", "reader")]


def check_permitted_calls(call, name):
    """Makes payments of every kind, and checks the fields of all replies."""
    def reply_to(method, request):
        answer = call(method, request)
        assert answer.code == "OK", f"{method}: {answer}"
        check_reply(answer.reply)
        return answer.reply

    def status(method, request, expected):
        return equal(operator.PaymentStatus.Name(reply_to(method, request).status), f"PAYMENT_STATUS_{expected}")

    def follow_up(kind, of):
        return submission(f"{name}-{kind}", 50, type=kind, follows=f"{name}-{of}", debtor=None, creditor=None)

    steps = [(submission(f"{name}-paid"), "PAID"), (submission(f"{name}-failed", 90_000), "FAILED"), (submission(f"{name}-held", 25_000), "HELD"),
             (submission(f"{name}-card", type="card-authorise"), "AUTHORISED"), (follow_up("card-capture", "card"), "PAID"),
             (follow_up("refund", "card-capture"), "PAID"), (follow_up("return", "paid"), "PAID")]
    for request, expected in steps:
        query = new_request("GetPayment", idempotency_key=request.payment.idempotency_key)
        for _ in "first", "repeated":
            eventually(partial(status, "Submit", request, expected), retrying=[TRANSIENT, STALE_VIEW, UNKNOWN_TOKEN])
        eventually(partial(status, "GetPayment", query, expected))
    eventually(lambda: status("GetPayment", new_request("GetPayment", idempotency_key=f"{name}-card"), "CAPTURED"))
    equal([row.account for row in reply_to("ListAccounts", new_request("ListAccounts")).accounts], ["TILL"])
    eventually(lambda: f"{name}-return" in [event.subject for event in reply_to("ListEvents", new_request("ListEvents")).events])


def check_forbidden_fields(call, name):
    valid = {"Submit": submission(f"{name}-last"), "GetPayment": new_request("GetPayment", idempotency_key=f"{name}-paid")}
    for method in PERMITTED:
        for path in forbidden_fields(SERVICE.methods_by_name[method].input_type, REQUESTS):
            request = new_request(method)
            request.CopyFrom(valid.get(method, request))
            set_field(request, *path)
            answer = call(method, request)
            assert answer.code == "PERMISSION_DENIED" and path[-1].name in answer.error, f"{method} with {path[-1].full_name}: {answer}"
    # Each request was refused only for its field, and none of them has paid.
    equal(call("GetPayment", new_request("GetPayment", idempotency_key=f"{name}-last")).code, "NOT_FOUND")
    eventually(lambda: equal(call("Submit", valid["Submit"]).reply.outcome, events.OUTCOME_COMMIT), retrying=TRANSIENT)


def check_gateway(name, channel, ready, token, user_token):
    transports = {"grpc": partial(over_grpc, channel, token), "http": partial(over_http, ready["http"], token)}
    for transport, call in transports.items():
        check_permitted_calls(call, f"{name}-{transport}")
        check_forbidden_fields(call, f"{name}-{transport}")
        codes = defaultdict(set)
        for method in set(SERVICE.methods_by_name) - set(PERMITTED):
            codes[call(method, new_request(method)).code].add(method)
        del codes["PERMISSION_DENIED"]
        equal(codes, {"UNIMPLEMENTED": streaming_methods()} if transport == "http" else {})  # HTTP has no streams for anyone.

    unknown_field = new_request("ListAccounts").FromString(b"\xc0\x3e\x01")  # number 1000, as a newer client might send it
    equal(transports["grpc"]("ListAccounts", unknown_field).code, "PERMISSION_DENIED")
    equal([first_answer(channel, each, *REFLECTION)[0] for each in (user_token, token)], ["OK", "PERMISSION_DENIED"])
    equal([scrape(ready, each)[0] for each in (user_token, token)], [200, 401])


def every_field_is_classified(_):
    for method in map(SERVICE.methods_by_name.get, PERMITTED):
        list(forbidden_fields(method.input_type, REQUESTS))
        list(forbidden_fields(method.output_type, REPLIES))
    incomplete = REQUESTS | {"Party": ("name account", "")}
    try:
        list(forbidden_fields(SERVICE.methods_by_name["Submit"].input_type, incomplete))
    except AssertionError as error:
        return matches("Party differ in {'bic'}", error)
    raise AssertionError("an unclassified field was accepted")


def only_four_calls_succeed(daemon):
    check_gateway("daemon", daemon.client.channel, daemon.ready, *set_up(daemon.run, daemon.directory))


def only_four_calls_succeed_at_each_gateway(cluster):
    started = {}
    for gateway in cluster.gateways:
        gateway.stop()
        started[gateway] = json.loads(gateway.launch("--http", "127.0.0.1:0", "--metrics", "127.0.0.1:0").wait_for_line("{"))
        cluster.wait_until_healthy()
    tokens = set_up(cluster.retry, cluster.directory)
    for name, gateway in ("primary", cluster.primary()), ("standby", cluster.standby()):
        check_gateway(name, gateway.client.channel, started[gateway], *tokens)


def the_commands_keep_what_is_not_given(daemon):
    def listed():
        return daemon.json("application", "list")["applications"]

    def accepts(token):
        return over_grpc(daemon.client.channel, token, "ListAccounts", new_request("ListAccounts")).code == "OK"

    matches("No applications yet", daemon.ctl("application list"))
    first, _ = set_up(daemon.run, daemon.directory)
    shop = {"name": "shop", "role": "collect", "accounts": [{"node": "B", "account": "TILL"}], "rate": 10000,
            "limit": {"amount_minor": 100_000, "currency": "EUR"}, "daily": {"amount_minor": 10_000_000, "currency": "EUR"}}
    equal(listed(), [shop])
    matches("an application can call only", daemon.error("--token-file", "shop.token", "account", "list"))
    matches(r"\nshop +collect +1,000.00 EUR +100,000.00 EUR +10,000 +TILL\n", daemon.ctl("application list"))
    mistakes = {"add new --accounts TILL": "--pay or --collect", "add new --accounts TILL --collect 5EUR": "both limits",
                "add new --accounts TILL --collect 5 --daily 9EUR": "--collect: .*currency", "add new --accounts NOBODY --pay": "NOBODY",
                "add new --accounts TILL --pay --daily 0.001EUR": "--daily", "add shop --accounts TILL --pay": "exists", "rotate-token new": "new"}
    for command, message in mistakes.items():
        matches(message, daemon.error("application", *command.split(), "--token-file", "new.token"))
    matches("both limits", daemon.error("application", "set", "shop", "--daily", "none"))
    matches("no application new", daemon.error("application", "set", "new", "--pay"))
    daemon.add_user("act")
    matches("administer", daemon.ctl("application remove shop", "act", codes=(1, 2)))
    equal([listed(), (daemon.directory / "new.token").exists()], [[shop], False])

    shop["daily"]["amount_minor"] = 50
    equal(daemon.json("application", "set", "shop", "--daily", "0.50EUR")["application"], shop)
    matches("It pays from MARA, TILL, up to 0.50 EUR a day", daemon.ctl("application set shop --pay --limit none --accounts MARA,till@example.com"))
    assert accepts(first)
    equal(daemon.json("application", "rotate-token", "shop", "--token-file", "second.token")["application"], listed()[0])
    second = daemon.read_token("second.token")
    equal([accepts(first), accepts(second), (daemon.directory / "second.token").stat().st_mode & 0o77], [False, True, 0])
    daemon.ctl("application remove shop --reason closed")
    equal([listed(), accepts(second)], [[], False])
    eventually(lambda: matches("remove application shop.*closed", daemon.ctl("audit")))


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [only_four_calls_succeed_at_each_gateway]),
              daemon=(DaemonWithUsers, [every_field_is_classified, only_four_calls_succeed, the_commands_keep_what_is_not_given]))
