"""What is a break of a command."""

import click
import pytest

from devtools.compatibility.commands import describe_commands
from devtools.compatibility.surface import find_signature_breaks

Parameters = tuple[click.Parameter, ...]

FOLDER = click.Argument(["folder"])
STATE = click.Option(["--state", "-s"], type=click.Choice(["open", "closed"]))
LIMIT = click.Option(["--limit"], type=click.IntRange(1, 500), default=100)
PHOTOS = click.Option(["--photo"], multiple=True)
QUIET = click.Option(["--quiet/--loud"])
EVERY = (FOLDER, STATE, LIMIT, PHOTOS, QUIET)


def after(*today: click.Parameter, name: str = "show") -> list[str]:
    there = [
        describe_commands({"tool": a_tool(*EVERY)}),
        describe_commands({"tool": a_tool(*today, name=name)}),
    ]
    return [f"{each.where}: {each.what}" for each in find_signature_breaks("command", *there)]


def a_tool(*parameters: click.Parameter, name: str = "show") -> click.Group:
    return click.Group(commands=[click.Command(name, params=list(parameters), help="Words.")])


def test_a_command_that_is_called_otherwise_is_gone() -> None:
    assert after(*EVERY, name="list") == ["tool show: the command is gone"]


@pytest.mark.parametrize(
    ("today", "said"),
    [
        ((FOLDER, STATE, LIMIT, PHOTOS), ["--quiet: it is gone", "--loud: it is gone"]),
        ((STATE, LIMIT, PHOTOS, QUIET), ["argument 1: it is gone"]),
        ((*EVERY, click.Argument(["file"])), ["argument 2: it has to be sent now"]),
        ((*EVERY, click.Option(["--key"], required=True)), ["--key: it has to be sent now"]),
        (
            (FOLDER, click.Option(["--state", "-s"], type=click.Choice(["open"])), LIMIT, PHOTOS, QUIET),
            ["--state[]: closed is not taken any more", "-s[]: closed is not taken any more"],
        ),
        (
            (FOLDER, STATE, click.Option(["--limit"], type=click.IntRange(1, 50), default=50), PHOTOS, QUIET),
            [
                "--limit[]: 1 to 500 were taken, and 1 to 50 are",
                "--limit[]: where nothing is sent, it was 100 and is 50",
            ],
        ),
        (
            (FOLDER, STATE, LIMIT, click.Option(["--photo"]), QUIET),
            ["--photo: 0 to inf were taken, and 0 to 1 are"],
        ),
        (
            (FOLDER, click.Option(["--state", "-s"], is_flag=True), LIMIT, PHOTOS, QUIET),
            ["--state: array is not taken any more", "-s: array is not taken any more"],
        ),
    ],
)
def test_what_somebody_types_or_a_script_says_goes_on_working(today: Parameters, said: list[str]) -> None:
    assert after(*today) == [f"tool show.{each}" for each in said]


def test_what_is_added_is_no_break() -> None:
    assert after(*EVERY, click.Option(["--key"]), click.Argument(["more"], nargs=-1)) == []
