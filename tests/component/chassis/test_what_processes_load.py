"""Libraries that take megabytes stay out of the processes that do not use them."""

import subprocess
import sys

import pytest

from ops.cell import REPOSITORY


def printed(program):
    command = [sys.executable, "-W", "ignore", "-c", program]
    return subprocess.run(command, cwd=REPOSITORY, capture_output=True, text=True, check=True).stdout.strip()


@pytest.mark.parametrize(
    "modules", ["chassis.run, services.registry.service", "chassis.relay", "gateway.live.__main__"]
)
def test_a_process_does_not_load_rich(modules):
    program = f"import sys, {modules}; print(*{{'structlog', 'rich'}} & set(sys.modules))"
    assert printed(program) == "structlog"


def test_rich_can_still_be_imported_afterwards():
    assert printed("import chassis.without_rich, rich.console; print(rich.__name__)") == "rich"


def test_what_was_loaded_at_the_start_is_not_collected():
    program = (
        "import gc; from chassis.garbage import tune_garbage_collector; tune_garbage_collector(); "
        "print(gc.get_freeze_count() > 1000, gc.get_threshold()[0] > 10_000)"
    )
    assert printed(program) == "True True"
