"""A stand-in for a card API, which fails when you tell it to.

POST /charges   charges an order, such as `order-1 ada 50`, once for each Idempotency-Key
GET  /charges   lists the charges
POST /mode      `up`, `down`, or `lose-reply` to charge the next order and never answer
"""

import contextlib
import os
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

ORDER = re.compile(rb"[\w-]+ \w+ (\d{1,9})")
CARD_LIMIT = 1000


class CardApi(ThreadingHTTPServer):
    def __init__(self, port):
        super().__init__(("127.0.0.1", port), Handler)
        self.mode = "up"
        self.charges = []
        self.keys = set()
        self.lock = threading.Lock()

    def charge(self, body, key):
        """Returns the reply's status, or None if the reply is lost."""
        if self.mode == "down":
            return 503
        order = ORDER.fullmatch(body)
        if not order:
            return 400
        if int(order[1]) > CARD_LIMIT:
            return 402
        if not key or key not in self.keys:
            self.keys.add(key)
            self.charges.append(body)
        if self.mode == "lose-reply":
            self.mode = "up"
            return None
        return 200


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.reply(200, b"".join(charge + b"\n" for charge in self.server.charges))

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path == "/mode":
            self.set_mode(body)
            return
        with self.server.lock:
            status = self.server.charge(body, self.headers.get("Idempotency-Key"))
        with contextlib.suppress(ConnectionError):
            if status:
                self.reply(status)
            else:
                self.rfile.read()  # until the caller gives up

    def set_mode(self, mode):
        if mode in (b"up", b"down", b"lose-reply"):
            self.server.mode = mode.decode()
            self.reply(200)
        else:
            self.reply(400, b"The modes are up, down and lose-reply.\n")

    def reply(self, status, body=b""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    with CardApi(int(os.getenv("API_PORT", 8099))) as api, contextlib.suppress(KeyboardInterrupt):
        print(f"The card API is at 127.0.0.1:{api.server_port}.")
        api.serve_forever()
