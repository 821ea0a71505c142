"""Who reads each text that is written on a case, its proceedings and its orders.

A command's field declares its readers with `read_by`. The services filter timelines by that, and the OpenAPI
document has it as `x-readers`, from which the web client names them under the field. These are the most who
may read a text: the privacy of a case can only narrow them.
"""

from enum import StrEnum
from typing import get_args, get_type_hints

from msgspec import Meta, Struct

KEYWORD = "x-readers"


class Readers(StrEnum):
    """A group of people who may read a text."""

    DEPARTMENT = "department"  # only the writer's own department
    CENTRE = "centre"  # only the district's staff
    ORDER = "order"  # the district's staff, and the departments that the text concerns
    STAFF = "staff"  # the staff who read the case; the default
    HANDLERS = "handlers"  # the staff who read the case, and its departments
    REPORTER = "reporter"  # the handlers and the reporter
    PARTIES = "parties"  # the handlers, the reporter, and the other parties of a mediation
    MERGED = "merged"  # the handlers, and the reporters of merged cases
    PUBLIC = "public"


# The circles to which a reader belongs.
AS_REPORTER = frozenset({Readers.REPORTER, Readers.PARTIES, Readers.PUBLIC})
AS_HANDLER = AS_REPORTER | {Readers.HANDLERS}
AS_STAFF = AS_HANDLER | {Readers.STAFF}


def read_by(readers: Readers) -> Meta:
    """Declare who reads a text."""
    return Meta(extra_json_schema={KEYWORD: readers.value})


def get_readers(message: type[Struct], field: str) -> Readers:
    """Return the readers that a field declares, or staff if it declares none."""
    hint = get_type_hints(message, include_extras=True)[field]
    # In `Annotated[...] | None`, the declaration is on a member of the union.
    hints = (hint, *get_args(hint))
    metas = (meta for each in hints for meta in getattr(each, "__metadata__", ()))
    keywords = {name: value for each in metas for name, value in (each.extra_json_schema or {}).items()}
    return Readers(keywords.get(KEYWORD, Readers.STAFF))
