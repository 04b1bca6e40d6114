#!/usr/bin/python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates a Python client from the .proto files of release 0.6.0, pays with it, and checks the balances."""
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import argument_parser
from support.checks import PATIENCE_S, equal, eventually
from support.daemon import Daemon
from support.release import released_files
from support.requirements import require, require_modules

PAYER, PAYEE = "DE37900000010000471108", "LU289990000000471200"  # demo accounts at A and B
AMOUNT = 1250


def generate_client(release):
    subprocess.run(["protoc", "-I", "proto", "--python_out=.", "--grpc_python_out=.", "--plugin=protoc-gen-grpc_python=/usr/bin/grpc_python_plugin",
                    *(file.relative_to(release) for file in release.glob("proto/indoubt/v1/*.proto"))], cwd=release, check=True)
    sys.path.insert(0, str(release))


def check_payments(daemon):
    # support.api must stay unloaded, because it generates the same modules from the current .proto files.
    import grpc
    from indoubt.v1 import event_pb2 as events, operator_pb2 as operator
    from indoubt.v1.operator_service_pb2_grpc import OperatorServiceStub

    with grpc.insecure_channel(daemon.ready["uri"], [("grpc.enable_http_proxy", 0)]) as channel:
        service = OperatorServiceStub(channel)
        call = {"metadata": [("authorization", f"Bearer {daemon.owner_token}")], "timeout": PATIENCE_S}

        def balances():
            return {row.account: row.posted_minor for row in service.ListAccounts(operator.ListAccountsRequest(), **call).accounts}

        def pay(key, minor):
            payment = events.Payment(idempotency_key=key, debtor=events.Party(account=PAYER), creditor=events.Party(account=PAYEE),
                                     amount=events.Amount(minor=minor, currency="EUR"))
            reply = service.Submit(operator.SubmitRequest(payment=payment, wait=operator.WAIT_APPLIED), **call)
            return reply.outcome, reply.duplicate

        eventually(lambda: {PAYER, PAYEE} <= balances().keys())
        before = balances()
        equal(pay("order-1", AMOUNT), (events.OUTCOME_COMMIT, False))
        equal(pay("order-1", AMOUNT), (events.OUTCOME_COMMIT, True))
        equal(pay("order-2", before[PAYER]), (events.OUTCOME_ABORT, False))
        expected = before | {PAYER: before[PAYER] - AMOUNT, PAYEE: before[PAYEE] + AMOUNT}
        eventually(lambda: equal(balances(), expected))
        for account in PAYER, PAYEE:
            equal(daemon.json("account", "show", account)["posted_minor"], expected[account])


def main():
    arguments = argument_parser(__doc__).parse_args()
    require("protoc", "grpc_python_plugin")
    require_modules("grpc", "google.protobuf")
    with released_files("proto") as release, Daemon(arguments.bin) as daemon:
        generate_client(release)
        check_payments(daemon)
    print("The client of release 0.6.0 has paid.")


if __name__ == "__main__":
    main()
