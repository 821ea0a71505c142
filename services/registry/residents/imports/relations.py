"""The words for relations 与户主关系 in household registers, from `data/relations.csv`."""

import csv
import re
from functools import lru_cache
from importlib import resources

from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from contracts.registry.views.people import Relation

# Such words mean several relations: 媳妇 is a wife or a daughter-in-law.
_ASK = "ask"
_CODE = re.compile(r"(\d{1,2})?[-.、:]?(\D*)", re.ASCII)


def parse_relation(text: str) -> Relation | None:
    """Return the relation for a word or code used in household registers, or None if it is unknown.

    Raises: Unreadable for an ambiguous word.
    """
    found = _CODE.fullmatch(compact(text).lower().replace("其它", "其他"))
    if found is None:
        return None
    code, word = found.groups()
    relation = _load_relations().get(word or f"{int(code or 0):02d}")
    if relation == _ASK:
        raise Unreadable("several_relations")
    return None if relation is None else Relation(relation)


@lru_cache(maxsize=1)
def _load_relations() -> dict[str, str]:
    text = resources.files("services.registry").joinpath("data", "relations.csv").read_text(encoding="utf-8")
    known = {each.value: each.value for each in Relation}
    for row in csv.DictReader(text.splitlines()):
        known |= dict.fromkeys((*row["words"].split(), *row["code"].split()), row["relation"])
    return known
