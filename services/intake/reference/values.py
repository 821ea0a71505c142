"""Places, categories and departments, with the fields that case steps need. Pure."""

from collections.abc import Iterable
from datetime import date
from re import compile as pattern

import msgspec

from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import GUIDANCE_CENTRE
from contracts.registry.events import Tier
from contracts.registry.remits import Remit
from contracts.vocabulary import Kind, Urgency

_CODE = pattern(r"[A-Za-z0-9-]{1,32}")


def is_code(value: str) -> bool:
    """Return whether a string is well-formed as the code of a place, category or department."""
    return _CODE.fullmatch(value) is not None


class Area(msgspec.Struct, frozen=True, kw_only=True):
    """Where a case lies: a grid, a community, a street, the district, or without a `tier` an unknown place.

    Above a grid, `community` equals `code`. `staff` are the names of those who read its cases locally.
    """

    code: str
    community: str
    district: str
    tier: Tier | None = Tier.GRID
    staff: tuple[str, ...] = ()

    @property
    def is_local(self) -> bool:
        """Whether it is a community or lies in one."""
        return self.tier in {Tier.COMMUNITY, Tier.GRID}


class Place(msgspec.Struct, frozen=True, kw_only=True):
    """A node in the district's tree of places.

    `above` is its grandparent, if known, passing over a street: for a grid, it is the district.
    `staff` are the names of the staff here and above, up to the street. Only a street has a `street_name`
    or a `successor`.
    """

    code: str
    tier: Tier
    parent: str | None
    valid_from: date
    valid_to: date | None
    above: str | None = None
    street_name: str | None = None
    number: str | None = None
    has_moved: bool = False
    successor: str | None = None
    staff: tuple[str, ...] = ()

    def exists_on(self, day: date) -> bool:
        """Return whether the place is in force on `day`."""
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)

    def as_grid(self, day: date) -> Area | None:
        """Return this place as a grid, or None if it is not a grid that exists on `day`."""
        if self.tier is not Tier.GRID or not self.exists_on(day) or self.parent is None or self.above is None:
            return None
        return Area(code=self.code, community=self.parent, district=self.above, staff=self.staff)


class LocalLead(msgspec.Struct, frozen=True, kw_only=True):
    """A property company or a street office."""

    code: str
    name: str
    remit: Remit


class Category(msgspec.Struct, frozen=True, kw_only=True):
    """A category that cases can have.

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
    traits: Traits
    groups: tuple[str, ...] = ()
    street_leads: bool = False
    local_leads: tuple[LocalLead, ...] = ()
    # If it `is_unassigned`: the department that has led most of its latest cases.
    learned_lead: str | None = None
    # The last name of each earlier meaning of the code, from the first on.
    earlier_names: tuple[str, ...] = ()

    def succeed(self, earlier: Category) -> Category:
        """Return this definition with the names that its code had in its earlier meanings."""
        names = (earlier.get_name(meaning) for meaning in range(1, self.traits.meaning))
        return msgspec.structs.replace(self, earlier_names=tuple(names))

    def get_name(self, meaning: int) -> str:
        """Return the name of one of the code's meanings; empty if that is not known."""
        if meaning == self.traits.meaning:
            return self.name
        return dict(enumerate(self.earlier_names, start=1)).get(meaning, "")

    @property
    def is_unassigned(self) -> bool:
        """Whether its lead is left to the dispatcher."""
        return self.department == GUIDANCE_CENTRE

    @property
    def may_be_public(self) -> bool:
        """Whether its cases are about things in public places, rather than about particular people."""
        return self.traits.has(Flag.PUBLISHABLE)

    @property
    def may_be_incident(self) -> bool:
        """Whether its cases may be combined into an announced incident, such as a heating failure."""
        return self.traits.has(Flag.OUTAGE)

    def in_force(self, day: date) -> bool:
        """Return whether new cases may use this category on `day`."""
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


def choose_holder(categories: Iterable[Category], purpose: Purpose, day: date) -> Category | None:
    """Return the category in force that has a purpose.

    While a purpose passes from one category to another, both may have it for a moment; the newer one counts.
    """
    holders = (each for each in categories if each.traits.serves(purpose) and each.in_force(day))
    return max(holders, key=lambda each: (each.valid_from, each.code), default=None)


class Department(msgspec.Struct, frozen=True, kw_only=True):
    """A department to which cases can be assigned, unless it is `removed`; `former` names predecessors."""

    code: str
    removed: bool = False
    name: str = ""
    remit: Remit | None = None
    number: str | None = None
    former: str = ""
