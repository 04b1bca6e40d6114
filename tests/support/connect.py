# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the operator API as JSON over HTTP."""
import http.client
import json
from contextlib import closing
from urllib.parse import urlsplit

from support.failures import record_call

PATH = "/indoubt.v1.OperatorService/"


def decoded(method, status, body):
    """Returns the HTTP status and the decoded body, and records a failure."""
    reply = json.loads(body)
    if status != 200:
        record_call(method, reply.get("code", "").upper(), reply.get("message"))
    elif reply.get("outcome") == "OUTCOME_ABORT":
        record_call(method, reply.get("refusal", "REFUSAL_NONE"), reply.get("text"))
    return status, reply


def post(url, method, fields, authorization):
    """Returns the HTTP status and the decoded body."""
    with closing(http.client.HTTPConnection(urlsplit(url).netloc, timeout=90)) as connection:
        connection.request("POST", PATH + method, json.dumps(fields), {"Authorization": authorization, "Content-Type": "application/json"})
        response = connection.getresponse()
        return decoded(method, response.status, response.read())
