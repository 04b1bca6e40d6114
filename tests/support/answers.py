# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes one call over gRPC or HTTP, and keeps everything that the caller could read from the answer."""
import base64
import json
from dataclasses import dataclass

from support.api import SERVICE, grpc
from support.checks import PATIENCE_S
from support.connect import post

from google.protobuf import json_format, symbol_database  # support.api has checked that the module is installed.


@dataclass
class Answer:
    code: str  # the name of a gRPC status code
    reply: object = None  # a message, if the code is OK
    error: str = ""  # the message of an error, followed by its details

    def readable(self):
        """The text format escapes bytes, but keeps the ASCII in them, such as the arguments of message ids."""
        return self.error if self.reply is None else str(self.reply)


def new_message(descriptor, **fields):
    return symbol_database.Default().GetSymbol(descriptor.full_name)(**fields)


def new_request(method, **fields):
    return new_message(SERVICE.methods_by_name[method].input_type, **fields)


def first_answer(channel, token, path, body):
    """Works for a method with or without streams. Returns the status code, and the first reply's bytes or the error."""
    replies = channel.unary_stream(path)(body, PATIENCE_S, [("authorization", f"Bearer {token}")], wait_for_ready=True)
    try:
        return "OK", next(replies, b"")
    except grpc.RpcError as error:
        return error.code().name, f"{error.details()} {[value for _, value in error.trailing_metadata() or ()]}"
    finally:
        replies.cancel()


def over_grpc(channel, token, method, request):
    code, content = first_answer(channel, token, f"/{SERVICE.full_name}/{method}", request.SerializeToString())
    if code != "OK":
        return Answer(code, error=content)
    return Answer(code, new_message(SERVICE.methods_by_name[method].output_type).FromString(content))


def over_http(url, token, method, request):
    status, body = post(url, method, json_format.MessageToDict(request), f"Bearer {token}")
    if status == 200:
        return Answer("OK", json_format.ParseDict(body, new_message(SERVICE.methods_by_name[method].output_type)))
    details = [(base64.b64decode(each.pop("value", "") + "=="), json.dumps(each)) for each in body.get("details", ())]
    return Answer(body["code"].upper(), error=f"{body['message']} {details}")
