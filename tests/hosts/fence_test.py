# SPDX-License-Identifier: GPL-3.0-or-later
"""Delays a coordinator's COMMIT on its way to etcd until another coordinator has fenced it and the branches have aborted.

With the fence intact, etcd rejects the late COMMIT and the checker finds nothing. With the fence broken, the checker must report it.
"""
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import Books, read_logs, verify, violations
from hosts.harness import Cluster, edited_json
from hosts.workload import BANKS, DAEMON_OPTIONS, Transfer, pay
from support.api import grpc, open_channel
from support.cases import argument_parser, report
from support.checks import PATIENCE_S, eventually
from support.ports import free_port


class EtcdProxy(grpc.GenericRpcHandler):
    """Stands between all hosts and etcd. It recognises requests by their keys (backend/net/etcd/decision_keys.cpp)."""

    def __init__(self, cluster):
        self.delaying = self.fence_broken = False
        self.delayed_hosts = set()
        member = cluster.hosts["h1"]
        ca, identity = (member.folder / "ca.pem").read_bytes(), member.certificate.read_bytes()
        self.channel = open_channel(member.etcd_address, ca, cluster.certificate_name("etcd"), identity)
        self.server = grpc.server(ThreadPoolExecutor(32), [self], options=[("grpc.http2.max_ping_strikes", 0)])
        address = f"127.0.0.1:{free_port()}"
        self.server.add_secure_port(address, grpc.ssl_server_credentials([(identity, identity)], ca, require_client_auth=True))
        self.server.start()
        for host in cluster.hosts.values():
            with edited_json(host.file) as description:
                description["etcd"]["endpoints"] = [address]

    def close(self):
        self.server.stop(0).wait()
        self.channel.close()

    def service(self, call):
        return grpc.unary_unary_rpc_method_handler(lambda request, context: self._forward(call.method, request, context))

    def _forward(self, method, request, context):
        host = tuple(context.peer_identities())
        appends = b"/batches/" in request and b"/head/mark" in request
        if appends and self.delaying:
            self.delayed_hosts.add(host)
            context.abort(grpc.StatusCode.UNAVAILABLE, "delayed")
        if not appends and host in self.delayed_hosts and b"/incarnations/" in request:
            context.abort(grpc.StatusCode.UNAVAILABLE, "the coordinator must not learn of the fence before its append arrives")
        if appends and self.fence_broken:
            request = request.replace(b"/head/closed", b"/head/broken")  # The append now tests a key that never exists.
        try:
            reply = self.channel.unary_unary(method)(request, timeout=10, wait_for_ready=True)
        except grpc.RpcError as error:
            context.abort(error.code(), error.details())
        if appends:
            self.delayed_hosts.discard(host)
        return reply


def pay_with_late_commit(cluster, proxy, history):
    """Returns whether the payment got as far as its COMMIT. On a busy machine it may time out before that."""
    client = cluster.primary().client
    history.append(pay(client, f"on-time-{len(history)}"))
    late = Transfer.between(f"late-{len(history)}", BANKS, random.Random(len(history)))
    history.append(late)

    def rolled_back():
        books = Books(read_logs(cluster))
        return not books.in_doubt and any(payment.idempotency_key == late.key for payment in books.prepared.values())

    with ThreadPoolExecutor() as pool:
        proxy.delaying = True
        answer = pool.submit(late.submit, client, PATIENCE_S)
        eventually(lambda: rolled_back() or (answer.done() and not proxy.delayed_hosts))
        was_delayed, proxy.delaying = bool(proxy.delayed_hosts), False
    proxy.delayed_hosts.clear()
    report(late.answers)
    return was_delayed


def main():
    programs = argument_parser(__doc__).parse_args().bin
    options = "--prepare-timeout-ms", 2000, "--gateways", 1
    with Cluster(programs, True, options, DAEMON_OPTIONS) as cluster, closing(EtcdProxy(cluster)) as proxy:
        cluster.start()
        history = []
        eventually(lambda: pay_with_late_commit(cluster, proxy, history))
        assert not history[-1].acknowledged()
        cluster.wait_until_healthy()
        verify(cluster, history)

        proxy.fence_broken = True
        eventually(lambda: pay_with_late_commit(cluster, proxy, history) and history[-1].acknowledged())
        found = violations(history, read_logs(cluster), {})
        assert "lost" in found, found
        report(f"The checker has detected the broken fence: {dict(found)}")


if __name__ == "__main__":
    main()
