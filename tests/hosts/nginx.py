# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a private nginx with the certificate command and the configuration that the manual shows."""
import re
from contextlib import contextmanager

from support.cases import ROOT
from support.checks import equal, eventually
from support.ports import free_port

PAGE = ROOT / "resources/docs/operating/several-hosts.md"


@contextmanager
def load_balancer(cluster):
    """Yields the address of nginx."""
    page = PAGE.read_text(encoding="utf-8")
    equal(cluster.run(["bash", "-ec", re.search(r"^export IDENTITY=[^`]*", page, re.M)[0]]).exit_code, 0)
    address = f"127.0.0.1:{free_port()}"
    site = re.search(r"```nginx\n([^`]*)", page)[1]
    replacements = {f"10.0.0.{host.index + 1}:7400": host.gateway_address for host in cluster.gateways}
    replacements |= {"listen 7443": f"listen {address}", "IDENTITY": cluster.identity, "/etc/nginx/indoubt": str(cluster.folder)}
    for shown, actual in replacements.items():
        assert shown in site, f"the manual's configuration no longer contains {shown}"
        site = site.replace(shown, actual)
    assert "10.0.0." not in site
    paths = "".join(f"{kind}_temp_path nginx-temp;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    configuration = cluster.directory / "nginx.conf"
    configuration.write_text(f"daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {paths}\n{site} }}")
    server = cluster.spawn("nginx", ["nginx", "-p", cluster.directory, "-c", configuration, "-e", "stderr"])
    eventually(cluster.client(address).nodes)
    yield address
    server.kill()
