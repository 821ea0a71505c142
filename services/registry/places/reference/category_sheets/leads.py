"""Finds the departments that a sheet of categories names as leads. Pure."""

import re
from collections.abc import Collection, Iterable, Mapping
from functools import cache

from contracts.registry.views.category_sheets import STREET_OFFICE
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.department_names import find_department
from services.registry.places.organisation.names import parse_community_unit
from services.registry.places.reference.category_sheets.reading import Entry

_STREET = re.compile(r"属地|(属地|所在|所属|辖区|相关|各)?(街道|镇街|街镇|乡镇)(办|办事处|政府)?")
_COMMUNITIES = "COM"
_SEVERAL = re.compile(r"[、,;/]")


def find_leads(
    entries: Iterable[Entry], departments: Collection[Department], chosen: Mapping[str, str]
) -> tuple[dict[Entry, str], dict[Entry, str]]:
    """Return the lead of each entry, and the typed text of each entry whose lead is unknown.

    Of several names in a cell, the first is the lead. Any street office stands for the office of the case's
    street, and any community for the case's community. `chosen` has the operator's choices for unknown names.
    """
    active = [each for each in departments if not each.removed]

    @cache
    def find(typed: str) -> str | None:
        for text in (typed, _SEVERAL.split(typed)[0]):
            if _STREET.fullmatch(text):
                return STREET_OFFICE
            if found := find_department(text, active):
                if found.remit is None:
                    return found.code
                return STREET_OFFICE if found.remit.kind == STREET_OFFICE else None
            if not _SEVERAL.search(text) and parse_community_unit(text):
                return _COMMUNITIES
        return None

    leads, unknown = {}, {}
    for entry in entries:
        typed = [each for each in (entry.stated.lead_number, entry.stated.lead) if each]
        lead = next(filter(None, map(find, typed)), None)
        if typed and lead is None:
            unknown[entry] = typed[-1]
            lead = chosen.get(typed[-1])
        if lead:
            leads[entry] = lead
    return leads, unknown
