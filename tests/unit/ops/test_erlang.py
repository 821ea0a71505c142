import os

import pytest

from ops.servers import erlang


@pytest.mark.parametrize(("cores", "has_one"), [(None, True), (2, True), (4, False)])
def test_only_a_small_machine_has_a_single_scheduler(monkeypatch, cores, has_one):
    monkeypatch.setattr(os, "cpu_count", lambda: cores)
    assert ("+S 1:1" in erlang.build_options()) is has_one
