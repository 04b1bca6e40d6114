# SPDX-License-Identifier: GPL-3.0-or-later
"""librdkafka's mock cluster, and a proxy that adds the TLS and SASL/PLAIN that the mock lacks."""
import ctypes
import ssl
import struct

from proxy import Proxy
from servers import PASSWORD, USER, Server

PRODUCE, METADATA, SASL_HANDSHAKE, API_VERSIONS, SASL_AUTHENTICATE = 0, 3, 17, 18, 36
UNKNOWN_TOPIC, MESSAGE_TOO_LARGE, TOPIC_AUTHORIZATION_FAILED, STORAGE_ERROR, AUTHENTICATION_FAILED = 3, 10, 29, 56, 58
PARTITIONS = 4


class Kafka(Server):
    """One broker, which runs inside this process. An outage closes its connections but keeps its messages."""

    def __init__(self, directory):
        super().__init__(directory)
        self.make_certificates()
        self.options = []
        self.library = library = ctypes.CDLL("librdkafka.so.1")
        library.rd_kafka_new.restype = library.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
        library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
        owner = ctypes.c_void_p(library.rd_kafka_new(0, None, None, ctypes.c_size_t(0)))
        self.cluster = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(owner, 1))
        self.port = int(self.mock("cluster_bootstraps").split(b":")[1])

    def mock(self, function, *arguments):
        return getattr(self.library, f"rd_kafka_mock_{function}")(self.cluster, *arguments)

    def start(self):
        self.mock("broker_set_up", 1)

    def kill(self):
        self.mock("broker_set_down", 1)

    def fail_requests(self, codes):
        self.mock("push_request_errors_array", PRODUCE, ctypes.c_size_t(len(codes)), (ctypes.c_int * len(codes))(*codes))

    def address(self, topic):
        return f"kafka://127.0.0.1:{self.port}/{topic}"


def read_frame(stream):
    header = stream.read(4)
    size = int.from_bytes(header, "big")
    frame = stream.read(size)
    if len(header) < 4 or len(frame) < size:
        raise ConnectionResetError
    return frame


def sized(data, width=4):
    return len(data).to_bytes(width, "big") + data


class KafkaProxy(Proxy):
    """Puts its own port into the metadata, because a client connects to the address that it finds there."""

    def __init__(self, kafka, secure=False):
        self.tls, self.hang_up, self.may_create = None, None, set()
        if secure:
            self.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=kafka.ca)
            self.tls.load_cert_chain(kafka.certificate, kafka.key)
            self.tls.verify_mode = ssl.CERT_REQUIRED
        super().__init__(kafka.port)

    def serve(self, client, server):
        authenticated = not self.tls
        if self.hang_up == "tls":
            return client.recv(1 << 16)  # Closing without unread data gives the client an end of file instead of a reset.
        client = self.tls.wrap_socket(client, server_side=True) if self.tls else client
        with client, client.makefile("rb") as requests, server.makefile("rb") as replies:
            while True:
                request = self.admit(read_frame(requests))
                api, version, correlation = struct.unpack_from(">hh4s", request)
                if api == SASL_HANDSHAKE and self.hang_up == "sasl":
                    return
                if api == SASL_HANDSHAKE:
                    reply = correlation + struct.pack(">hi", 0, 2) + sized(b"PLAIN", 2) + sized(b"SCRAM-SHA-256", 2)
                elif api == SASL_AUTHENTICATE:
                    authenticated = request.endswith(f"\0{USER}\0{PASSWORD}".encode())
                    code, text = (0, b"") if authenticated else (AUTHENTICATION_FAILED, b"Invalid username or password")
                    reply = correlation + struct.pack(">h", code) + sized(text, 2) + sized(b"")
                elif authenticated and (api, version) == (METADATA, 4):  # It differs from the mock's version 2 by a flag and a throttle time.
                    self.may_create.add(bool(request[-1]))
                    server.sendall(sized(struct.pack(">hh", api, 2) + request[4:-1]))
                    reply = correlation + bytes(4) + self._rewrite(api, version, read_frame(replies))[4:]
                elif authenticated or api == API_VERSIONS:
                    server.sendall(sized(request))
                    reply = self._rewrite(api, version, read_frame(replies))
                else:
                    return
                client.sendall(sized(reply))

    def _rewrite(self, api, version, reply):
        if api == METADATA:
            return reply.replace(*(b"127.0.0.1" + struct.pack(">i", port) for port in (self.target_port, self.port)))
        if api == API_VERSIONS and version < 3:  # The mock rejects later versions, and the client then asks again.
            reply = reply.replace(*(struct.pack(">3h", METADATA, 0, newest) for newest in (2, 4)))
            count, = struct.unpack_from(">i", reply, 6)
            return reply[:6] + struct.pack(">i6h", count + 2, SASL_HANDSHAKE, 0, 1, SASL_AUTHENTICATE, 0, 0) + reply[10:]
        return reply
