#!/usr/bin/env python3
"""A worker that counts while it leads a raftd election. It needs only the standard library.

Usage: worker.py URL[,URL...] ELECTION NAME [TTL_MS]

For a secure cluster, use https URLs, and set RAFTD_TLS_CA and RAFTD_API_TOKEN[_FILE].
"""

import contextlib
import http.client
import json
import os
import secrets
import signal
import ssl
import sys
import threading
import time
import urllib.error
import urllib.request

LOST_CODES = {"LEADERSHIP_LOST", "FENCED", "LEASE_NOT_FOUND", "LEASE_ENDING", "CAMPAIGN_WITHDRAWN"}

# A leader gives up if its work does not call check() or sleep() for this many seconds.
MAX_STEP_S = 30


class Unavailable(Exception):
    """The node did not answer. The request may have been applied."""


class Refused(Exception):
    """A retry would fail in the same way."""


class Lost(Exception):
    """The campaign has ended, or can no longer be confirmed."""


def describe(error):
    """Returns raftd's error code and message, or Python's with the text of the response."""
    text = ""
    with contextlib.suppress(Exception):
        text = error.read().decode()
        body = json.loads(text)["error"]
        return body["code"], body["message"]
    return type(error).__name__, f"{error} {text[:200]}".strip()


class Cluster:
    def __init__(self, urls, timeout):
        self.urls = urls
        self.timeout = timeout
        self.current = 0
        self.untrusted = set()
        tls = ssl.create_default_context(cafile=os.environ.get("RAFTD_TLS_CA"))
        # Connect directly, as the Node.js client does, even if http_proxy is set.
        direct = urllib.request.ProxyHandler({})
        self.opener = urllib.request.build_opener(direct, urllib.request.HTTPSHandler(context=tls))
        self.api_token = os.environ.get("RAFTD_API_TOKEN")
        if os.environ.get("RAFTD_API_TOKEN_FILE"):
            with open(os.environ["RAFTD_API_TOKEN_FILE"]) as file:
                self.api_token = file.read().strip()

    def post(self, route, **body):
        """Makes one attempt. After a failure, the next call uses another node."""
        index = self.current
        url = f"{self.urls[index].rstrip('/')}/v1/{route}"
        request = urllib.request.Request(url, json.dumps(body).encode())
        request.add_header("Content-Type", "application/json")
        if self.api_token:
            request.add_header("Authorization", f"Bearer {self.api_token}")
        timeout = self.timeout + body.get("waitMs", 0) / 1000
        try:
            with self.opener.open(request, timeout=timeout) as response:
                self.untrusted.clear()
                return json.load(response)
        except (OSError, http.client.HTTPException, ValueError) as error:
            status = error.code if isinstance(error, urllib.error.HTTPError) else 503
            code, message = describe(error)
            if code in LOST_CODES:
                raise Lost from error
            if status < 500 and status not in (408, 429):
                raise Refused(f"{code}: {message}") from error
            if isinstance(getattr(error, "reason", None), ssl.SSLCertVerificationError):
                self.untrusted.add(index)
                if len(self.untrusted) == len(self.urls):
                    raise Refused(f"{url}: {error.reason}; check RAFTD_TLS_CA") from error
            print(f"{url}: {code}: {message}", file=sys.stderr)
            self.current = (index + 1) % len(self.urls)
            raise Unavailable from error


class Campaign:
    """Waits for leadership, then renews it while the work advances. Once lost, it stays lost."""

    def __init__(self, cluster, election, name, ttl_ms):
        self.cluster = cluster
        self.ids = {"election": election, "id": secrets.token_hex(16)}
        self.name = name
        self.ttl_ms = ttl_ms
        self.token = None
        self.deadlines = (0, 0)
        self.step_deadline = 0
        self.ended = threading.Event()

    def wait(self):
        self._send("campaign", candidate=self.name, ttlMs=self.ttl_ms)
        while self.token is None:
            self._send("renew", waitMs=self.ttl_ms // 4)
        self.step_deadline = time.monotonic() + MAX_STEP_S
        threading.Thread(target=self._renew, daemon=True).start()

    def check(self):
        """Call this before each step of work. It does not depend on the renewal thread."""
        self._check_deadlines()
        self.step_deadline = time.monotonic() + MAX_STEP_S

    def sleep(self, seconds):
        """Call this to wait for more work. Unlike time.sleep, it does not count as a step."""
        self.step_deadline = time.monotonic() + seconds + MAX_STEP_S
        self.ended.wait(seconds)
        self.check()

    def resign(self):
        """Call this only after the work has stopped."""
        self.ended.set()
        with contextlib.suppress(Unavailable, Refused):
            self.cluster.post("resign", **self.ids)

    def _check_deadlines(self):
        monotonic, wall = self.deadlines
        # The monotonic clock may stop during a suspend, and the wall clock may step back.
        if self.ended.is_set() or time.monotonic() >= monotonic or time.time() >= wall:
            self.ended.set()
            raise Lost

    def _send(self, route, **fields):
        while True:
            if self.token is not None:
                self._check_deadlines()
            # Count from before the request, because the reply may be delayed.
            sent = (time.monotonic(), time.time())
            try:
                reply = self.cluster.post(route, **self.ids, **fields)
            except Unavailable:
                time.sleep(0.1)
                continue
            if self.token is not None:
                self._check_deadlines()
            if reply["state"] == "leader":
                self.deadlines = tuple(at + reply["validForMs"] / 1000 for at in sent)
                self.token = int(reply["token"])
            return

    def _renew(self):
        try:
            with contextlib.suppress(Lost, Refused):
                while not self.ended.wait(self.ttl_ms / 5000):
                    self._check_deadlines()
                    if time.monotonic() >= self.step_deadline:
                        # Let the lease expire instead of resigning, because the step may go on.
                        message = f"giving up: the work has not advanced for {MAX_STEP_S} s"
                        print(message, file=sys.stderr, flush=True)
                        return
                    self._send("renew")
        finally:
            self.ended.set()


def work(cluster, election, campaign):
    """Replace this with your own work. Pass campaign.token to every resource that it changes."""
    key = f"{election}/count"
    while True:
        campaign.check()
        with contextlib.suppress(Unavailable):
            count = int(cluster.post("read", key=key)["value"] or 0) + 1
            put = [{"key": key, "value": str(count)}]
            cluster.post("write", election=election, token=campaign.token, put=put)
            print(f"wrote {count}", flush=True)
        campaign.sleep(0.2)


def main(urls, election, name, ttl_ms=10_000, work=work):
    urls = [url.strip() for url in urls.split(",")]
    if not all(url.startswith(("http://", "https://")) for url in urls):
        sys.exit("each URL must start with http:// or https://")
    if not str(ttl_ms).isdecimal() or int(ttl_ms) < 500:
        sys.exit("TTL_MS must be a whole number of milliseconds, at least 500")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    cluster = Cluster(urls, timeout=int(ttl_ms) / 5000)
    while True:
        campaign = Campaign(cluster, election, name, int(ttl_ms))
        try:
            campaign.wait()
            print(f"leading with token {campaign.token}", flush=True)
            work(cluster, election, campaign)
        except Lost:
            print("lost", flush=True)
        except Refused as error:
            sys.exit(str(error))
        finally:
            campaign.resign()
        time.sleep(0.2)


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit(__doc__)
    with contextlib.suppress(KeyboardInterrupt):
        main(*sys.argv[1:])
