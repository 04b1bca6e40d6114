# SPDX-License-Identifier: GPL-3.0-or-later
"""A gRPC client for the operator API. The message classes are generated from proto/ when this module is imported."""
import os
import subprocess
import sys
import tempfile

from support.cases import ROOT
from support.failures import record_call
from support.requirements import require, require_modules

os.environ.update(GRPC_ENABLE_FORK_SUPPORT="0", GRPC_VERBOSITY="NONE")
require("protoc", path=None)
require_modules("grpc", "google.protobuf")
import grpc
from google.protobuf import symbol_database

with tempfile.TemporaryDirectory() as generated:
    subprocess.run(["protoc", "-I", ROOT / "proto", f"--python_out={generated}", *ROOT.glob("proto/indoubt/v1/*.proto")], check=True)
    sys.path.insert(0, generated)
    from indoubt.v1 import event_pb2 as events, feed_pb2 as feed, operator_pb2 as operator, operator_service_pb2, queue_pb2 as queue_messages
    from indoubt.v1 import statement_pb2 as statements
    sys.path.remove(generated)

SERVICE = operator_service_pb2.DESCRIPTOR.services_by_name["OperatorService"]
CHANNEL_OPTIONS = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1), ("grpc.initial_reconnect_backoff_ms", 200),
                   ("grpc.max_reconnect_backoff_ms", 500)]


def local_channel(address):
    return grpc.insecure_channel(address, CHANNEL_OPTIONS)


def open_channel(address, ca, server_name, identity=None):
    return grpc.secure_channel(address, grpc.ssl_channel_credentials(ca, identity, identity), [*CHANNEL_OPTIONS, ("grpc.default_authority", server_name)])


class FailureRecorder(grpc.UnaryUnaryClientInterceptor, grpc.StreamStreamClientInterceptor):
    """Sees every call that changes state, also those that a test makes directly on a client's channel."""

    @staticmethod
    def _record(details, error):
        record_call(details.method.rpartition("/")[2], error.code().name, error.details())

    def intercept_unary_unary(self, continuation, details, request):
        call = continuation(details, request)
        if call.code() != grpc.StatusCode.OK:
            self._record(details, call)
        return call

    def intercept_stream_stream(self, continuation, details, requests):
        def replies(call):
            try:
                yield from call
            except grpc.RpcError as error:
                self._record(details, error)
                raise
        return replies(continuation(details, requests))


class Client:
    def __init__(self, channel, token):
        self.channel = grpc.intercept_channel(channel, FailureRecorder())
        self.metadata = [("authorization", f"Bearer {token}")]

    def call(self, name, /, timeout=30, **fields):
        """Calls a unary method."""
        method, message_class = SERVICE.methods_by_name[name], symbol_database.Default().GetSymbol
        request = message_class(method.input_type.full_name)(**fields).SerializeToString()
        # gRPC's Python client advances a TLS handshake only while a call waits. Calls that fail at once would hardly ever reconnect.
        reply = self.channel.unary_unary(f"/{SERVICE.full_name}/{name}")(request, timeout, self.metadata, wait_for_ready=True)
        reply = message_class(method.output_type.full_name).FromString(reply)
        if name == "Submit" and reply.outcome == events.OUTCOME_ABORT:
            record_call(name, events.Refusal.Name(reply.refusal), reply.text)
        return reply

    def rows(self, name, field, **fields):
        """Returns the rows of all pages of a list."""
        pages = [self.call(name, **fields)]
        while pages[-1].next_page_token:
            pages.append(self.call(name, page_token=pages[-1].next_page_token, **fields))
        return [row for page in pages for row in getattr(page, field)]

    def balances(self):
        return {(row.node, row.account): row.posted_minor for row in self.rows("ListAccounts", "accounts")}

    def nodes(self):
        return {node.node: node for node in self.call("GetInfo").nodes}

    def hosts(self):
        return {host.name: host for host in self.call("GetInfo").hosts}
