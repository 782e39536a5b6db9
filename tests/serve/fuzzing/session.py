"""Sends generated requests to a running server, without waiting for blocked requests."""
import json
import selectors
import socket
import struct
import time
import urllib.error
import urllib.request
from collections import Counter, defaultdict
from dataclasses import dataclass, field

from fuzzing.generator import decode_response
from fuzzing.knowledge import first_error
from server import HTTP

MAX_CONNECTIONS = 60


def post(server, route, body):
    """Returns the status, after checking that the server did not fail."""
    request = urllib.request.Request(server.ready["controlUrl"] + route, body,
                                     {"Content-Type": "application/json"})
    try:
        response = HTTP.open(request, timeout=60)
    except urllib.error.HTTPError as error:
        response = error
    except OSError as error:
        raise OSError(f"{route} {body[:300]}: {error}") from None
    with response:
        document = json.load(response)
        assert response.status < 500, (route, body[:300], document)
        return response.status


@dataclass
class Link:
    broker: int
    socket: socket.socket
    received: bytes = b""
    pending: dict = field(default_factory=dict)  # Subject and fields by correlation ID.


class Session:
    def __init__(self, server, generator):
        self.server, self.generator = server, generator
        self.selector = selectors.DefaultSelector()
        self.links = []  # The least recently used is first.
        self.errors = defaultdict(Counter)  # The first error code of each response, by API.
        self.sent = 0

    def close(self):
        while self.links:
            self.drop(self.links[0])
        self.selector.close()

    def drop(self, link):
        self.links.remove(link)
        self.selector.unregister(link.socket)
        link.socket.close()

    def link_to(self, broker):
        pipelined = self.generator.chance(0.05)
        for link in reversed(self.links):
            if link.broker == broker and (pipelined or not link.pending):
                self.links.remove(link)
                break
        else:
            if len(self.links) == MAX_CONNECTIONS:
                self.drop(self.links[0])
            host, port = self.server.brokers[broker].rsplit(":", 1)
            link = Link(broker, socket.create_connection((host, int(port)), 60))
            self.selector.register(link.socket, selectors.EVENT_READ, link)
        self.links.append(link)
        return link

    def send(self):
        self.sent += 1
        subject, fields, frame = self.generator.request(self.sent)
        try:
            link = self.link_to(subject.broker)
            link.pending[self.sent] = subject, fields
            link.socket.sendall(struct.pack(">i", len(frame)) + frame)
        except ConnectionError:
            if self.server.process.poll() is not None:
                raise

    def receive(self, seconds):
        """Waits until the last request has ended, but at most for `seconds`."""
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0:
            for key, _ in self.selector.select(left):
                self.read(key.data)
            if not any(self.sent in link.pending for link in self.links):
                return

    def read(self, link):
        try:
            data = link.socket.recv(1 << 20)
        except ConnectionError:
            data = b""
        if not data:
            self.drop(link)
        link.received += data
        while (end := 4 + int.from_bytes(link.received[:4], "big")) <= len(link.received):
            frame, link.received = link.received[4:end], link.received[end:]
            correlation = int.from_bytes(frame[:4], "big")
            subject, fields = link.pending.pop(correlation)
            for skipped in [one for one in link.pending if one < correlation]:
                del link.pending[skipped]  # It had acks=0, or a fault dropped it.
            try:
                response = decode_response(subject, frame[4:])
            except Exception as error:
                raise AssertionError(f"{subject.api} v{subject.version}: {error!r} in the response "
                                     f"to {str(fields)[:500]}") from error
            self.errors[subject.api][first_error(response)] += 1
            self.generator.known.learn(subject, fields, response)
