"""The first answers of a kind may come to several threads at once."""

import subprocess
import sys

import pytest

FIRST_ANSWERS = """
import sys, threading
import msgspec
from chassis import rpc_client

sys.setswitchinterval(1e-6)
for number in range(200):
    inner = msgspec.defstruct(f"Inner{number}", [(f"a{each}", int | None, None) for each in range(40)])
    outer = msgspec.defstruct(f"Outer{number}", [(f"b{each}", inner | None, None) for each in range(40)])
    request = type("Request", (), {"answer_type": staticmethod(lambda outer=outer: outer)})
    together = threading.Barrier(8)

    def first():
        together.wait()
        rpc_client._get_decoder(request).decode(b'{"b1": {"a1": 2}}')

    threads = [threading.Thread(target=first) for _ in range(8)]
    for each in threads:
        each.start()
    for each in threads:
        each.join()
"""


@pytest.mark.slow
def test_several_threads_may_be_the_first_to_read_a_kind_of_answer() -> None:
    """msgspec 0.22 ends the process with a segmentation fault if each of them prepares the type."""
    ran = subprocess.run([sys.executable, "-c", FIRST_ANSWERS], check=False, capture_output=True, text=True)
    assert (ran.returncode, ran.stderr) == (0, "")
