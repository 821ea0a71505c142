"""Places, categories and departments, with the fields that case steps need. Pure."""

from datetime import date
from re import compile as pattern

import msgspec

from contracts.procedures import Procedure, procedure_of
from contracts.registry.events import Tier
from contracts.registry.remits import Remit
from contracts.vocabulary import Kind, Urgency

_CODE = pattern(r"[A-Za-z0-9-]{1,32}")
# Disputes, petitions and care; illegal structures; rescues, violence and infections.
_NEVER_PUBLIC = ("06", "07", "08", "0104", "0490", "0590", "0903")
# For a district whose categories have other codes.
_PRIVATE_NAME = pattern("私搭|乱建|违建|违法建|违章建|纠纷|信访|检举|关爱|救助")


def is_code(value: str) -> bool:
    """Return whether a string is well-formed as the code of a place, category or department."""
    return _CODE.fullmatch(value) is not None


class Grid(msgspec.Struct, frozen=True, kw_only=True):
    """A grid 网格 with the community and the district above it."""

    code: str
    community: str
    district: str


class Place(msgspec.Struct, frozen=True, kw_only=True):
    """A node in the district's tree of places; `above` is its grandparent, if known."""

    code: str
    tier: Tier
    parent: str | None
    valid_from: date
    valid_to: date | None
    above: str | None = None
    street: str | None = None

    def as_grid(self, day: date) -> Grid | None:
        """Return this place as a grid, or None if it is not a grid that exists on `day`."""
        exists = self.valid_from <= day and (self.valid_to is None or day < self.valid_to)
        if self.tier is not Tier.GRID or not exists or self.parent is None or self.above is None:
            return None
        return Grid(code=self.code, community=self.parent, district=self.above)


class LocalLead(msgspec.Struct, frozen=True, kw_only=True):
    """A property company or a street office."""

    code: str
    name: str
    remit: Remit


class Category(msgspec.Struct, frozen=True, kw_only=True):
    """A second-level category.

    `department` is the default lead. `small` is true if the category's cases may be settled on the spot.
    `photos` is true if settling on the spot requires pictures from before and after the work. `local_leads`
    are the property companies and street offices that lead instead of `department` in their own areas.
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
    local_leads: tuple[LocalLead, ...] = ()

    @property
    def may_be_public(self) -> bool:
        """Whether its cases are about things in public places, rather than about particular people."""
        return self.kind in {Kind.EVENT, Kind.COMPONENT} and self._is_impersonal

    @property
    def may_be_incident(self) -> bool:
        """Whether its cases may be combined into an announced incident, such as a heating failure."""
        return procedure_of(self.code, self.kind, self.urgency) is Procedure.REPAIR and self._is_impersonal

    @property
    def _is_impersonal(self) -> bool:
        return (
            self.urgency not in {Urgency.MEDIATION, Urgency.PETITION}
            and not self.code.startswith(_NEVER_PUBLIC)
            and _PRIVATE_NAME.search(self.name) is None
        )

    def in_force(self, day: date) -> bool:
        """Return whether new cases may use this category on `day`."""
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


class Department(msgspec.Struct, frozen=True, kw_only=True):
    """A department to which cases can be assigned, unless it is `removed`."""

    code: str
    removed: bool = False
    name: str = ""
    remit: Remit | None = None
