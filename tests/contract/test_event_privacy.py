"""No event carries free text or personal data: every string in one is a code, a number or a hash."""

from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from contracts import department
from contracts.envelope import Payload
from contracts.events import ALL
from contracts.vocabulary import Building

CODES = {
    "accused_department",
    "building",
    "category",
    "channel",
    "co_handlers",
    "code",
    "communities",
    "community",
    "community_after",
    "community_before",
    "department",
    "founded",
    "from_community",
    "from_grid",
    "from_state",
    "further_grids",
    "giver",
    "grid",
    "grids",
    "groups",
    "heir",
    "lead",
    "incident_lead",
    "limit",
    "news",
    "number",
    "parent",
    "party",
    "passed_to",
    "path",
    "place",
    "places",
    "recused",
    "reported_by",
    "returned_by",
    "role",
    "state",
    "successor",
    "suggested",
    "taken_from",
    "taker",
    "template",
    "unit",
    "units",
    "waits_for",
    "windows",
    "without_representatives",
}
HASHES = {"result_sha256", "root", "seal", "sha256", "statement_sha256", "version"}
PUBLIC_NAMES = {
    # The name of a field in the department's own message, and a code.
    ("department.reply.refused.v1", "field"),
    ("department.reply.refused.v1", "reason"),
    # The name of one of the district's danger rules.
    *((f"intake.case.{each}.v1", "danger_kind") for each in ("reported", "reporter_answered", "text_added")),
    ("registry.place.defined.v1", "name_zh"),
    ("registry.place.defined.v1", "name_en"),
    ("registry.department.defined.v1", "name_zh"),
    ("registry.department.defined.v1", "name_en"),
    ("registry.department.defined.v1", "former"),
    ("registry.category.defined.v1", "name_zh"),
    ("registry.category.defined.v1", "name_en"),
    ("registry.working_hours.defined.v1", "hours"),
    # Texts of the catalogue, which name a case by building and category, or by its number.
    ("notify.notices.due.v1", "subject_zh"),
    ("notify.notices.due.v1", "text_zh"),
    ("notify.notices.due.v1", "text_en"),
}
ENCRYPTED = {"sealed_approval", "sealed_names"}
CROSSING = (*ALL, *department.TO_DEPARTMENT, *department.FROM_DEPARTMENT)


def _strings(struct: type[Any]) -> Iterator[str]:
    info = msgspec.inspect.type_info(struct)
    assert isinstance(info, msgspec.inspect.StructType)
    for field in info.fields:
        for kind in _flat(field.type):
            if isinstance(kind, msgspec.inspect.StructType):
                # A building's code and name are public reference data, which only registry fills in.
                yield from () if kind.cls is Building else _strings(kind.cls)
            elif isinstance(kind, msgspec.inspect.StrType):
                yield field.name
            else:
                assert not isinstance(
                    kind,
                    msgspec.inspect.AnyType
                    | msgspec.inspect.DictType
                    | msgspec.inspect.BytesType
                    | msgspec.inspect.RawType,
                ), field.name


def _flat(kind: msgspec.inspect.Type) -> Iterator[msgspec.inspect.Type]:
    if isinstance(kind, msgspec.inspect.UnionType):
        for member in kind.types:
            yield from _flat(member)
    elif isinstance(kind, msgspec.inspect.VarTupleType):
        yield from _flat(kind.item_type)
    else:
        yield kind


@pytest.mark.parametrize("message", CROSSING, ids=lambda message: message.type)
def test_every_string_in_a_message_of_the_bus_is_a_code_or_a_hash(message: type[Payload]) -> None:
    strings = set(_strings(message)) - CODES - HASHES - ENCRYPTED
    assert {(message.type, name) for name in strings} <= PUBLIC_NAMES


def test_the_allow_list_names_nothing_that_is_not_sent() -> None:
    sent = {name for message in CROSSING for name in _strings(message)}
    assert CODES | HASHES | ENCRYPTED | {name for _, name in PUBLIC_NAMES} == sent


def test_the_check_sees_free_text_inside_a_list_of_parts() -> None:
    class Part(msgspec.Struct):
        remark: str

    class Leaky(msgspec.Struct):
        parts: tuple[Part, ...] | None

    assert list(_strings(Leaky)) == ["remark"]
