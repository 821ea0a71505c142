"""What `./qiaotou init` asks about the district."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from chassis.crypto.signing import SigningKey
from ops.cli import main

PASSWORD = "a sentence for the first day"


@pytest.fixture
def init(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Give `init`, which returns the district's code and name, or else what it has said."""
    named = []
    for variable in ("QIAOTOU_MODE", "QIAOTOU_DISTRICT", "DATABASE_URL", "AMQP_URI"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setattr("ops.commands.init.Initialisation.run", lambda *given: named.append(given[-1]))
    (tmp_path / "password").write_text(PASSWORD)
    files = {"--cell": "cell", "--keys": "keys.json", "--password-file": "password"}
    usual = [part for option, name in files.items() for part in (option, str(tmp_path / name))]

    def run(*arguments, typed=None):
        monkeypatch.setattr("ops.commands.init._is_interactive", lambda: typed is not None)
        done = CliRunner().invoke(main, ["init", *usual, "--login", "admin", *arguments], input=typed)
        assert (done.exit_code == 0) == bool(named), done.output
        return (named[0].code, named[0].name_zh) if any(named) else " ".join(done.output.split())

    return run


def test_the_district_is_named_by_options(init):
    assert init("--district-code", "330106", "--district-name", "西湖区") == ("330106", "西湖区")


def test_a_terminal_is_asked(init):
    assert init(typed="330106\n西湖区\n") == ("330106", "西湖区")


def test_a_terminal_is_asked_again_if_name_and_code_were_mixed_up(init):
    assert init(typed="西湖区\n330106\n330106\n西湖区\n") == ("330106", "西湖区")


@pytest.mark.parametrize("typed", [None, "\n"])
def test_without_an_answer_the_district_is_named_in_the_browser(init, typed):
    assert "give it one in the browser" in init(typed=typed)


def test_the_variable_stands_in_for_the_code(init, monkeypatch):
    monkeypatch.setenv("QIAOTOU_DISTRICT", "330106")
    assert init("--district-name", "西湖区") == ("330106", "西湖区")


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (("--district-code", "330106"), "name it with --district-name"),
        (("--district-name", "西湖区"), "name it with --district-code"),
        (("--district-code", "3301", "--district-name", "西湖区"), "six digits"),
    ],
)
def test_half_a_name_is_refused_before_anything_is_prepared(init, arguments, said):
    assert said in init(*arguments)


@pytest.mark.parametrize(
    ("setting", "named", "signed"),
    [("330108", "330106", "330108"), ("", "330106", "330106"), ("", None, "140303")],
)
def test_the_setting_comes_before_the_name_and_an_unnamed_cell_signs_as_ever(setting, named, signed):
    assert SigningKey("11" * 32, district=setting).choose_district_code(named) == signed


def test_a_terminal_is_asked_again_for_a_password_that_is_unfit(tmp_path, monkeypatch):
    opened = []
    for variable in ("QIAOTOU_MODE", "QIAOTOU_DISTRICT", "DATABASE_URL", "AMQP_URI"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setattr(
        "ops.commands.init.Initialisation.run", lambda _, account, *__: opened.append(account)
    )
    monkeypatch.setattr("ops.commands.init._is_interactive", lambda: True)
    files = ["--cell", str(tmp_path / "cell"), "--keys", str(tmp_path / "keys.json")]
    typed = f"\nadmin\nadmin123\nadmin123\n{PASSWORD}\n{PASSWORD}\n"
    done = CliRunner().invoke(main, ["init", *files], input=typed)
    assert "The password is unfit" in done.output
    assert [each.password for each in opened] == [PASSWORD]
