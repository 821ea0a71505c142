"""The commands' output, in a narrow terminal and as an SVG."""

import io
import re

import pytest

from ops.runtime.display import Display
from ops.runtime.status import Component

ONE_CELL = 12.2


def pictured(text: str) -> str:
    display = Display(record=True)
    display.console.file = io.StringIO()
    display.print(text)
    return display.svg(title="x")


def length_of(word: str, shown: str) -> float:
    found = re.search(rf'textLength="([\d.]+)"[^>]*>{word}</text>', shown)
    assert found is not None
    return float(found[1])


def test_a_chinese_character_is_as_wide_as_two_letters() -> None:
    shown = pictured("[red]上报[/red][green]ab[/green]")
    assert length_of("ab", shown) == 2 * ONE_CELL
    assert length_of("上报", shown) == 4 * ONE_CELL


def test_an_escaped_character_is_one_cell_wide() -> None:
    assert length_of("a&lt;b", pictured("[red]a<b[/red]")) == pytest.approx(3 * ONE_CELL)


def test_no_font_is_loaded() -> None:
    shown = pictured("x")
    assert "@font-face" not in shown
    assert "url(http" not in shown


def test_a_long_command_in_an_error_stays_on_one_line_to_be_copied(capsys):
    command = "micromamba create" + " package" * 40
    Display().error(f"Run\n  {command}")
    assert command in capsys.readouterr().out


def test_a_terminal_of_80_columns_shows_each_state_and_address() -> None:
    display, address = Display(), "http://127.0.0.1:26450"
    display.console.file, display.console.width = io.StringIO(), 80
    registry = Component(name="registry", state="stopped", address=address, pid=4194304, since=1.8e9)
    display.print_components([registry])
    shown = display.console.file.getvalue()
    assert [each for each in ("registry", "stopped", address, "16:00:00") if each not in shown] == []
