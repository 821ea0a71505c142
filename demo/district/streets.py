"""Invented streets over the 33 communities that the article's district does not govern directly. Pure."""

from typing import NamedTuple

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.remits import Remit, RemitKind
from demo.district.company import DOORS, SNOW
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place

CABLES = "0281"
# The half-year has no case of these, so its figures do not depend on the streets.
_CATEGORIES = (SNOW, CABLES, DOORS)


class _Street(NamedTuple):
    code: str
    office_code: str
    name_zh: str
    name_en: str
    community_numbers: range


# `s01` is the street that the reform abolishes.
_STREETS = (
    _Street("s02", "YLJD", "云岭", "Yunling", range(6, 13)),
    _Street("s03", "WCJD", "望川", "Wangchuan", range(13, 20)),
    _Street("s04", "FPJD", "枫坪", "Fengping", range(20, 30)),
    _Street("s05", "QXJD", "清溪", "Qingxi", range(30, 39)),
)
OFFICES = tuple(
    Department(
        code=each.office_code,
        name_zh=f"{each.name_zh}街道办事处(虚构)",
        name_en=f"{each.name_en} street office (fictional)",
        browser_only=True,
        remit=Remit(kind=RemitKind.STREET, supervisor="DDC", places=(each.code,), categories=_CATEGORIES),
    )
    for each in _STREETS
)


def add_streets(places: list[Place]) -> list[Place]:
    """Return the demo's places with the streets, and their communities under them."""
    district, *below = places
    streets = [
        Place(
            code=each.code,
            tier=Tier.STREET,
            parent=district.code,
            name_zh=f"{each.name_zh}街道(虚构)",
            name_en=f"{each.name_en} street (fictional)",
            fictional=True,
            valid_from=district.valid_from,
        )
        for each in _STREETS
    ]
    street_of = {f"c{number:02}": street.code for street in _STREETS for number in street.community_numbers}
    moved = (replace(each, parent=street_of[each.code]) if each.code in street_of else each for each in below)
    return [district, *streets, *moved]
