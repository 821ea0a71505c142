"""The public names of the client packages, with a JSON Schema of each callable's parameters."""

import importlib.util
import inspect
import re
import sys
from collections.abc import Iterable, Iterator, Mapping
from inspect import Parameter
from types import ModuleType
from typing import Any

import qiaotou_department
import qiaotou_verifier

from devtools.compatibility.schemas import Schema
from ops.cell import REPOSITORY

_RECEIPTS = REPOSITORY / "clients" / "receipts"
_BY_PLACE = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
_ANY_NUMBER = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)
_GIVEN = re.compile(r"\bself\.([a-z]\w*)(?:: [^=\n]+)? = ")
_EXPORTED = re.compile(r"^export (?:async )?function (\w+)\((.*)\) {$", re.MULTILINE)


def describe_packages() -> dict[str, Schema]:
    """Return the schema of every public name; the names of callables end in `()`."""
    found = dict(iter_javascript_names((_RECEIPTS / "receipts.mjs").read_text(encoding="utf-8")))
    for module in (qiaotou_department, qiaotou_verifier):
        for name in module.__all__:
            found.update(iter_python_names(f"{module.__name__}.{name}", getattr(module, name)))
    receipts = _import_receipt_module("receipts")
    for name, thing in vars(receipts).items():
        if getattr(thing, "__module__", "") == receipts.__name__ and not name.startswith("_"):
            found.update(iter_python_names(f"{receipts.__name__}.{name}", thing))
    return found


def iter_python_names(name: str, thing: Any) -> Iterator[tuple[str, Schema]]:
    """Yield the name of a function, or of a class with its bases and members."""
    yield f"{name}()", _describe_signature(thing)
    if isinstance(thing, type):
        ours = [each for each in thing.__mro__ if each.__module__ != "builtins"]
        yield from ((f"{name} is a {each.__name__}", {}) for each in ours[1:])
        for member in sorted({member for each in ours for member in _iter_public_members(each)}):
            value = getattr(thing, member, None)
            yield (
                (f"{name}.{member}()", _describe_signature(value))
                if callable(value)
                else (f"{name}.{member}", {})
            )


def iter_javascript_names(source: str) -> Iterator[tuple[str, Schema]]:
    """Yield the functions that a module exports; their parameters are identified by position."""
    for name, parameters in _EXPORTED.findall(source):
        places = {f"argument {at}": each for at, each in enumerate(parameters.split(","), start=1)}
        yield (
            f"receipts.mjs {name}()",
            _describe_parameters(places, [at for at, each in places.items() if "=" not in each]),
        )


def _iter_public_members(class_: type) -> Iterator[str]:
    """Yield the public names of a class, including instance attributes."""
    given = _GIVEN.findall(inspect.getsource(class_))
    yield from (name for name in (*vars(class_), *inspect.get_annotations(class_), *given) if name[0] != "_")


def _describe_signature(called: Any) -> Schema:
    if isinstance(called, type) and issubclass(called, Exception):
        return {}  # it is caught, and raised by the package alone
    parameters = inspect.signature(called).parameters
    by_place = [name for name, each in parameters.items() if each.kind in _BY_PLACE]
    needed = [
        name
        for name, each in parameters.items()
        if each.default is Parameter.empty and each.kind not in _ANY_NUMBER
    ]
    return {**_describe_parameters(parameters, needed), "by_place": by_place}


def _describe_parameters(parameters: Iterable[str], needed: list[str]) -> Mapping[str, Any]:
    return {"type": "object", "properties": {name: {} for name in parameters}, "required": needed}


def _import_receipt_module(name: str) -> ModuleType:
    """Import a module of the receipts folder, which users copy instead of installing."""
    spec = importlib.util.spec_from_file_location(name, _RECEIPTS / f"{name}.py")
    if spec is None or spec.loader is None:
        raise ImportError(name)
    module = sys.modules[name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
