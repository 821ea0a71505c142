"""Staff sign in by the busload while other programs want every processor."""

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

pytestmark = pytest.mark.release

BUSLOAD, MOST_BUSES, WITHIN_S = 25, 6, 60
# Beside the other programs registry gets about one processor. More than half of it is no rush but overload.
HASHING_S = WITHIN_S / 2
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


@pytest.fixture
def buses():
    """Give the number of busloads whose passwords this machine can check in a minute."""
    passwords = Passwords(Cost())
    began = time.process_time()
    for _ in range(5):
        passwords.hash(PASSWORD)
    hash_s = (time.process_time() - began) / 5
    return max(1, min(MOST_BUSES, int(HASHING_S / (BUSLOAD * hash_s))))


def test_every_sign_in_of_a_rush_is_answered(buses, cell, busy):
    def sign_in(number):
        time.sleep(number // BUSLOAD * WITHIN_S / buses)
        # The tests' own client would repeat a 503.
        with requests.Session() as client:
            client.trust_env = False
            body = {"login": LOGIN, "password": PASSWORD}
            return client.post(f"{cell.base}/api/v1/sessions", json=body, timeout=60).status_code

    staff = buses * BUSLOAD
    with ThreadPoolExecutor(staff) as threads:
        assert list(threads.map(sign_in, range(staff))) == [201] * staff
