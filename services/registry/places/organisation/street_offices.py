"""Recognises street offices by their names. Pure."""

import re
from collections.abc import Collection

from chassis.tables.cells import compact
from services.registry.places.organisation.names import find_streets
from services.registry.places.organisation.place import Place

_OFFICE = re.compile(r"\w{1,12}?(街道(办事处|办)?|(?<=[镇乡])(人民)?政府)|(?P<short>\w{1,12})办事处")
_DISTRICT_BEFORE = re.compile(r"^\w{2,8}?[区县](?=\w{2,}街道|\w{2,}[镇乡])")


def list_own_streets(name: str, streets: Collection[Place]) -> tuple[str, ...] | None:
    """Return the code of the street whose office has this name, if it is known; None for any other body.

    Other bodies have a 办事处 too, so `城关办事处` counts only if 城关街道 is among the `streets`.
    """
    found = _OFFICE.fullmatch(compact(name))
    if found is None:
        return None
    own = find_streets(found[0], streets) or find_streets(_DISTRICT_BEFORE.sub("", found[0]), streets)
    if len(own) == 1:
        return (own[0].code,)
    return None if found["short"] else ()
