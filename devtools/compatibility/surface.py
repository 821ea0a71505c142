"""The interfaces outside the API documents: commands, packages, metrics, variables and permissions."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from devtools.compatibility.breaks import Break, find_removed_names
from devtools.compatibility.commands import describe_commands
from devtools.compatibility.inputs import Inputs
from devtools.compatibility.metrics import describe_metrics
from devtools.compatibility.packages import describe_packages
from devtools.compatibility.schemas import Reader, Schema
from devtools.compatibility.variables import list_variables
from gateway.policy import POLICY

Surface = Mapping[str, Any]

_PART = re.compile(r"<[^>]+>")


def describe_surface() -> Surface:
    """Return these interfaces as the current code defines them."""
    return {
        "commands": describe_commands(),
        "packages": describe_packages(),
        "metrics": describe_metrics(),
        "variables": list_variables(),
        "roles": describe_roles(),
    }


def describe_roles() -> dict[str, list[str] | None]:
    """Return the roles that may use each operation; None if any signed-in user may."""
    return {
        f"{method} {_PART.sub('{}', route)}": None if access.roles is None else sorted(access.roles)
        for (method, route), access in POLICY.items()
    }


def find_breaks(released: Surface, today: Surface) -> Iterator[Break]:
    """Yield every breaking change between the released interfaces and the current ones."""
    yield from find_signature_breaks("command", released["commands"], today["commands"])
    yield from find_signature_breaks("name", released["packages"], today["packages"])
    yield from find_removed_names(
        "metric", released["metrics"], today["metrics"], "Go on counting under this name"
    )
    for name, labels in released["metrics"].items():
        there = today["metrics"].get(name, labels)
        yield from find_removed_names("label", labels, there, "Leave the metric its labels", where=name)
    yield from find_removed_names("variable", released["variables"], today["variables"], "Read it as before")
    for operation, admitted in released["roles"].items():
        there = today["roles"].get(operation)
        if there is not None:
            yield from find_removed_names(
                "role", admitted or ["any"], there, "Let it ask as before", where=operation
            )


def find_signature_breaks(
    kind: str, released: Mapping[str, Schema], today: Mapping[str, Schema]
) -> Iterator[Break]:
    """Yield a breaking change for each removed or changed signature."""
    yield from find_removed_names(kind, released, today, "Leave it as it was called")
    inputs = Inputs(Reader({}), Reader({}))
    for name in (name for name in released if name in today):
        yield from inputs.find_breaks(released[name], today[name], name)
        was, is_ = (each.get("by_place", []) for each in (released[name], today[name]))
        if is_[: len(was)] != was:
            yield Break(name, f"its parameters were in the order {', '.join(was)}", "Add new ones after them")
