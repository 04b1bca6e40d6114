# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP proxy on loopback that can hold back what a client sends, which stops a publisher in the middle of a batch."""
import math
import socket
import threading
from contextlib import suppress


def in_background(function, *arguments):
    def run():
        with suppress(OSError):
            function(*arguments)
    threading.Thread(target=run, daemon=True).start()


class Proxy:
    def __init__(self, target_port):
        self.target_port = target_port
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.allowance, self.holding, self.released = math.inf, False, threading.Event()
        in_background(self._accept)

    def hold_after(self, size):
        self.allowance, self.holding, self.released = size, False, threading.Event()

    def release(self, drop=False):
        """With `drop`, the held bytes are lost with their connection."""
        self.allowance, self.dropping = math.inf, drop
        self.released.set()

    def admit(self, data):
        self.allowance -= len(data)
        if self.allowance < 0:
            self.holding = True
            self.released.wait()
            if self.dropping:
                raise ConnectionResetError
        return data

    def _accept(self):
        while True:
            in_background(self._connect, self.listener.accept()[0])

    def _connect(self, client):
        with client, socket.create_connection(("127.0.0.1", self.target_port)) as server:
            for end in client, server:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.serve(client, server)

    def serve(self, client, server):
        def copy(source, destination, passed):
            try:
                while data := source.recv(8192):
                    destination.sendall(passed(data))
            finally:
                destination.shutdown(socket.SHUT_RDWR)
        in_background(copy, server, client, bytes)
        copy(client, server, self.admit)
