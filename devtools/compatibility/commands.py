"""Describes each CLI command as a JSON Schema of its arguments and options."""

from collections.abc import Iterator, Mapping
from typing import Any

import click
from qiaotou_department.cli import main as department
from qiaotou_verifier.cli import main as verifier

from bench.__main__ import main as bench
from demo.__main__ import main as demo
from devtools.compatibility.schemas import Schema
from fault.__main__ import main as fault
from ops.cli import main as qiaotou

PROGRAMS: dict[str, click.Command] = {
    "./qiaotou": qiaotou,
    # These are handed what follows them as it is.
    "./qiaotou bench": bench,
    "./qiaotou demo": demo,
    "./qiaotou fault": fault,
    "qiaotou-department": department,
    "qiaotou-verify": verifier,
}
_NUMBERS = {"Int": "integer", "IntRange": "integer", "Float": "number", "FloatRange": "number"}


def describe_commands(programs: Mapping[str, click.Command] = PROGRAMS) -> dict[str, Schema]:
    """Return the schema of every command, keyed by its full name."""
    found: dict[str, Schema] = {}
    for name, program in programs.items():
        context = click.Context(program, **program.context_settings)
        found.update(_iter_command_schemas(name, program.to_info_dict(context), context.help_option_names))
    return found


def _iter_command_schemas(
    name: str, info: Mapping[str, Any], help_words: list[str]
) -> Iterator[tuple[str, Schema]]:
    arguments = [each for each in info["params"] if each["param_type_name"] == "argument"]
    places = {f"argument {at}": each for at, each in enumerate(arguments, start=1)}
    options = [each for each in info["params"] if each["param_type_name"] == "option"]
    # click caches a command's help option, with the words of whichever context has invoked it first.
    options = [each | {"opts": help_words} if "--help" in each["opts"] else each for each in options]
    parameters = {
        word: each for each in options for word in (*each["opts"], *each["secondary_opts"])
    } | places
    yield (
        name,
        {
            "type": "object",
            "properties": {word: _describe_parameter(each) for word, each in parameters.items()},
            "required": [word for word, each in parameters.items() if each["required"]],
        },
    )
    for word, command in info.get("commands", {}).items():
        yield from _iter_command_schemas(f"{name} {word}", command, help_words)


def _describe_parameter(info: Mapping[str, Any]) -> Schema:
    """Return a parameter's schema: an array, with at most one item unless the parameter is repeatable."""
    if info.get("is_flag"):
        return {"type": "boolean"}
    kind = info["type"]
    value: dict[str, Any] = {"type": _NUMBERS.get(kind["param_type"], "string")}
    if "choices" in kind:
        value["enum"] = list(kind["choices"])
    value |= {f"{end}imum": kind[end] for end in ("min", "max") if kind.get(end) is not None}
    if isinstance(info["default"], str | int | float) and kind["param_type"] != "Path":
        value["default"] = info["default"]
    several = info["multiple"] or info["nargs"] == -1
    return {"type": "array", "items": value, **({} if several else {"maxItems": info["nargs"]})}
