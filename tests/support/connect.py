# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the operator API as JSON over HTTP."""
import http.client
import json
from contextlib import closing
from urllib.parse import urlsplit

PATH = "/indoubt.v1.OperatorService/"


def post(url, method, fields, authorization):
    """Returns the HTTP status and the decoded body."""
    with closing(http.client.HTTPConnection(urlsplit(url).netloc, timeout=90)) as connection:
        connection.request("POST", PATH + method, json.dumps(fields), {"Authorization": authorization, "Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, json.loads(response.read())
