"""Property units and their owners. Pure."""

import re
from datetime import date
from uuid import NAMESPACE_URL, UUID, uuid5

import msgspec

from contracts.registry.views.people import UnitUse

MAX_AREA_HUNDREDTHS_M2 = 100_000_000  # a square kilometre, in 0.01 m2
_AREA = re.compile(r"([0-9]{1,6})(?:\.([0-9]{1,2}))?")


class Unit(msgspec.Struct, frozen=True, kw_only=True):
    """A property unit 房屋. `place` is its household, or its building if nobody can live in it."""

    unit_id: UUID
    code: str
    place: str
    use: UnitUse
    area_hundredths_m2: int
    valid_from: date
    valid_to: date | None = None


class Ownership(msgspec.Struct, frozen=True, kw_only=True):
    """A person or an organisation owns a unit or a share of it, from `valid_from`."""

    unit_id: UUID
    person_id: UUID | None = None
    organisation_id: UUID | None = None
    valid_from: date
    valid_to: date | None = None

    @property
    def owner_id(self) -> UUID:
        """The id of the person or organisation."""
        owner = self.person_id or self.organisation_id
        assert owner is not None
        return owner


def derive_unit_id(code: str) -> UUID:
    """Return the id of a unit, which depends only on its code."""
    return uuid5(NAMESPACE_URL, f"urn:qiaotou:unit:{code}")


def derive_organisation_id(name: str) -> UUID:
    """Return the id of an organisation, which depends only on its name."""
    return uuid5(NAMESPACE_URL, f"urn:qiaotou:organisation:{name}")


def parse_area(text: str) -> int | None:
    """Parse an area in 0.01 m2: `68.25` -> 6825. Returns None if `text` is not an area."""
    found = _AREA.fullmatch(text)
    if found is None:
        return None
    area = int(found[1]) * 100 + int((found[2] or "0").ljust(2, "0"))
    return area if 0 < area <= MAX_AREA_HUNDREDTHS_M2 else None
