"""What a desk's search finds in the register."""

from uuid import UUID

import msgspec

from contracts.registry.views.people import HomeView
from contracts.search import SearchGroup
from contracts.vocabulary import Name


class FoundResident(msgspec.Struct, frozen=True, kw_only=True):
    """A person on the register, with a masked phone. One who has died or left has no household.

    Clerks and grid workers get the whole name. For others it is masked, unless they have typed all of it.
    """

    person_id: UUID
    name: str
    age: int | None
    phone: str | None
    household: str | None
    home: Name | None
    has_died: bool = False


class RegisterMatches(msgspec.Struct, frozen=True, kw_only=True):
    """The residents and homes that match a search; `more` names the groups that have others.

    `is_personal` says that the text is somebody's name or number, or the address of a household.
    `namesakes` are the persons who match equally well, for a clerk who does not get them all.
    """

    residents: tuple[FoundResident, ...] = ()
    homes: tuple[HomeView, ...] = ()
    more: tuple[SearchGroup, ...] = ()
    is_personal: bool = False
    namesakes: tuple[UUID, ...] = ()
