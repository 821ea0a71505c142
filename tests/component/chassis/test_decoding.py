"""Threads decode new types at the same time."""

import subprocess
import sys

from ops.cell import REPOSITORY

# Ends with a segmentation fault if the types are not prepared; therefore in a process of its own.
MANY_AT_ONCE = """
import sys, threading, msgspec
from chassis.decoding import prepare_types

def a_type(number):
    inner = msgspec.defstruct("Inner", [(f"a{each}", int | None, None) for each in range(60)])
    return msgspec.defstruct("Outer", [(f"b{each}", list[inner] | None, None) for each in range(60)])

types = [a_type(number) for number in range(150)]
prepare_types()
sys.setswitchinterval(1e-6)
for each in types:
    at_once = threading.Barrier(8)
    def decode():
        at_once.wait()
        msgspec.convert({"b1": [{"a1": 1}]}, each)
    threads = [threading.Thread(target=decode) for _ in range(8)]
    [thread.start() for thread in threads]
    [thread.join() for thread in threads]
"""


def test_threads_can_decode_a_type_for_the_first_time_together() -> None:
    done = subprocess.run([sys.executable, "-c", MANY_AT_ONCE], cwd=REPOSITORY, check=False, timeout=120)
    assert done.returncode == 0
