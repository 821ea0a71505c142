"""The commands that hand over to another program of the project."""

import json
import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import NoReturn

import click

from ops.cell import REPOSITORY
from ops.errors import OperatorError

_PASSED_ON = {"ignore_unknown_options": True}


def _exec_module(name: str, arguments: Sequence[str]) -> NoReturn:
    """Replace this process with a module of the project, which then receives Ctrl-C and stops its cell."""
    if not (REPOSITORY / name.partition(".")[0]).is_dir():
        raise OperatorError("This command is for developers. Run it in a checkout of the source.")
    launcher = str(REPOSITORY / "ops" / "launcher.py")
    os.execv(sys.executable, [sys.executable, "-P", launcher, name, *arguments])  # noqa: S606


def _exec_in_checkout(name: str, arguments: Sequence[str]) -> NoReturn:
    """Run a developer's tool at the top of the checkout, after making the paths of tests absolute."""
    if Path.cwd() != REPOSITORY:
        arguments = [str(Path.cwd() / each) if _is_test_path(each) else each for each in arguments]
        os.chdir(REPOSITORY)
    _exec_module(name, arguments)


def _is_test_path(argument: str) -> bool:
    path = Path(argument.partition("::")[0]).resolve()
    return path.is_relative_to(REPOSITORY / "tests") and path.exists()


@click.command()
def check() -> None:
    """Run the linter, type checks, import rules, checks of generated documents, and unit tests."""
    _exec_in_checkout("tools.testing", ["check"])


@click.command(context_settings=_PASSED_ON)
@click.option("--ci", is_flag=True, help="Run what CI runs.")
@click.option("--all", "everything", is_flag=True, help="Run that and the long tests.")
@click.option("--release", is_flag=True, help="Run the checks that need another system or an idle machine.")
@click.option("--part", "parts", multiple=True, metavar="NAME", help="Run this part; may be repeated.")
@click.option("--list", "list_only", is_flag=True, help="Name the parts instead of running them.")
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def test(**options: object) -> None:
    """Run the checks and the quick tests, or pass ARGUMENTS such as paths on to pytest."""
    _exec_in_checkout("tools.testing", ["test", json.dumps(options)])


@click.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def bench(arguments: tuple[str, ...]) -> None:
    """Measure throughput, latency and CPU time."""
    _exec_module("tools.bench", arguments)


@click.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def fault(arguments: tuple[str, ...]) -> None:
    """Inject faults into a cell under load, and check that no report is lost."""
    _exec_module("tools.fault", arguments)


@click.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def demo(arguments: tuple[str, ...]) -> None:
    """Simulate half a year of the district."""
    _exec_module("demo", arguments)


@click.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def web(arguments: tuple[str, ...]) -> None:
    """Build the web client; --check only compares the committed files with the source."""
    _exec_in_checkout("tools.web", arguments)


@click.command(context_settings=_PASSED_ON, add_help_option=False)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
def container(arguments: tuple[str, ...]) -> None:
    """Run a process of docker-compose.yml."""
    _exec_module("ops.container", arguments)
