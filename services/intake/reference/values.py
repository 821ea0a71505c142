"""Places, categories and departments as a case's decisions see them. Pure."""

from datetime import date
from re import compile as pattern

import msgspec

from contracts.registry.events import Tier
from contracts.vocabulary import Kind, Urgency

_CODE = pattern(r"[A-Za-z0-9-]{1,32}")


def is_code(value: str) -> bool:
    """Return whether this can be the code of a place, category or department at all."""
    return _CODE.fullmatch(value) is not None


class Grid(msgspec.Struct, frozen=True, kw_only=True):
    """A grid 网格 with the community and the district above it."""

    code: str
    community: str
    district: str


class Place(msgspec.Struct, frozen=True, kw_only=True):
    """A unit of the district's tree; `above` is its parent's parent, as far as it is known."""

    code: str
    tier: Tier
    parent: str | None
    valid_from: date
    valid_to: date | None
    above: str | None = None

    def as_grid(self, day: date) -> Grid | None:
        """Return this place as a grid that exists on `day`, None where it is none."""
        exists = self.valid_from <= day and (self.valid_to is None or day < self.valid_to)
        if self.tier is not Tier.GRID or not exists or self.parent is None or self.above is None:
            return None
        return Grid(code=self.code, community=self.parent, district=self.above)


class Category(msgspec.Struct, frozen=True, kw_only=True):
    """A second-level category; `department` is the lead that the rule names.

    A matter of a `small` one may be settled on the spot, which `photos` show if something public was mended.
    """

    code: str
    kind: Kind
    department: str
    urgency: Urgency
    valid_from: date
    small: bool = False
    photos: bool = False
    name: str = ""
    valid_to: date | None = None

    def in_force(self, day: date) -> bool:
        """Return whether there can be new cases of it on `day`."""
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


class Department(msgspec.Struct, frozen=True, kw_only=True):
    """A department that can be given the lead."""

    code: str
