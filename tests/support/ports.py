# SPDX-License-Identifier: GPL-3.0-or-later
"""Loopback ports that neither another test nor an outgoing connection takes, even while their server is down."""
import random
import socket


class Ports:
    """Reserves 100 ports below the ephemeral range. The lock is an abstract socket, which disappears with the process."""

    def __init__(self):
        blocks = range(20000, 32000, 100)
        for self.first_port in random.SystemRandom().sample(blocks, len(blocks)):
            self.lock = socket.socket(socket.AF_UNIX)
            try:
                self.lock.bind(f"\0indoubt-test-ports-{self.first_port}")
                for port in range(self.first_port, self.first_port + 100):
                    socket.create_server(("127.0.0.1", port)).close()
                return
            except OSError:
                self.lock.close()
        raise RuntimeError("no range of ports is free")

    def close(self):
        self.lock.close()


_reserved, _unused = [], []


def free_port():
    """Returns a port that stays reserved until the test ends."""
    if not _unused:
        _reserved.append(Ports())
        _unused.extend(range(_reserved[-1].first_port, _reserved[-1].first_port + 100))
    return _unused.pop()
