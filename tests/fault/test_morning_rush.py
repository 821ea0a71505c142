"""All staff sign in within a minute while other programs want every processor."""

import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest
import requests

from services.registry.accounts.passwords import Cost, Passwords
from tests.support.cells import own_cell, start

pytestmark = [pytest.mark.slow, pytest.mark.timed]

STAFF, WITHIN_S = 150, 60
LOGIN, PASSWORD = "archivist", "a long password of a test"


@pytest.fixture
def busy():
    """Keep every processor busy."""
    others = [subprocess.Popen([sys.executable, "-c", "while True: pass"]) for _ in os.sched_getaffinity(0)]
    yield
    for each in others:
        each.kill()
        each.wait()


@pytest.fixture
def cell():
    """Give a cell with an account whose password costs what it does in production."""
    with own_cell("rush") as new:
        running = start(new)
        # A test cell makes cheap hashes, but checks each at the cost that it was made with.
        with psycopg.connect(running.database("registry")) as connection:
            stored = Passwords(Cost()).hash(PASSWORD)
            connection.execute("UPDATE credential SET password_hash = %s WHERE login = %s", (stored, LOGIN))
        yield running


def test_150_sign_ins_within_a_minute_are_all_answered(cell, busy):
    def sign_in(number):
        # In six waves: people arrive by the busload.
        time.sleep(number * 6 // STAFF * WITHIN_S / 6)
        # The tests' own client would repeat a 503.
        with requests.Session() as client:
            client.trust_env = False
            body = {"login": LOGIN, "password": PASSWORD}
            return client.post(f"{cell.base}/api/v1/sessions", json=body, timeout=60).status_code

    with ThreadPoolExecutor(STAFF) as threads:
        assert list(threads.map(sign_in, range(STAFF))) == [201] * STAFF
