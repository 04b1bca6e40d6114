# SPDX-License-Identifier: GPL-3.0-or-later
"""A private Prometheus that runs the manual's configuration and the shipped rules."""
import http.client
import json
import re
import subprocess
from urllib.parse import urlencode

from support.cases import ROOT
from support.checks import PATIENCE_S, eventually

MANUAL = (ROOT / "resources/docs/operating/monitoring.md").read_text()


def get(address, path, headers):
    connection = http.client.HTTPConnection(address, timeout=PATIENCE_S)
    connection.request("GET", path, headers=headers)
    response = connection.getresponse()
    return response.status, response.read().decode()


def address_of(ready):
    return ready["metrics"].split("/")[2]


class Prometheus:
    """It ends with the sandbox, whose directory must have the file indoubt.token."""

    def __init__(self, sandbox, *targets):
        text = re.search(r'```yaml title="prometheus.yml"\n(.*?)```', MANUAL, re.S)[1]
        text = text.replace('["127.0.0.1:9464"]', json.dumps(targets)).replace("/usr/share/indoubt", str(ROOT / "resources"))
        config = sandbox.directory / "prometheus.yml"
        config.write_text("global: {scrape_interval: 1s, evaluation_interval: 1s}\n" + text)
        subprocess.run(["promtool", "check", "config", config], check=True)
        server = sandbox.spawn("prometheus", ["prometheus", "--config.file", config, "--web.listen-address", "127.0.0.1:0",
                                              "--storage.tsdb.path", sandbox.directory / "tsdb"])
        self.address = eventually(lambda: re.search(r'"Listening on" address=(\S+)\n', server.output()))[1]

    def call(self, path, parameters):
        status, body = get(self.address, f"/api/v1/{path}?{urlencode(parameters)}", {})
        assert status == 200, f"{parameters}: {body}"
        return json.loads(body)["data"]

    def query(self, expression):
        """Returns the current values as text."""
        return [row["value"][1] for row in self.call("query", {"query": expression})["result"]]
