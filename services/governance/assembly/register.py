"""The register of a community's representative assembly 居民代表名册. Pure."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.governance.views.assemblies import RegisterEntry, RepresentativeRegister, Seat

MOST_MEMBERS = 500


class Register(msgspec.Struct, frozen=True, kw_only=True):
    """Everybody who is or was in a community's register. Their names are in registry alone."""

    community: str
    entries: tuple[RegisterEntry, ...] = ()

    @property
    def members(self) -> tuple[RegisterEntry, ...]:
        """The entries that have not been removed."""
        return tuple(each for each in self.entries if each.removed_at is None)

    @property
    def view(self) -> RepresentativeRegister:
        """The register as the community's staff see it."""
        former = tuple(each for each in self.entries if each.removed_at is not None)
        return RepresentativeRegister(members=self.members, former=former)


def add(
    register: Register, people: Iterable[UUID], seat: Seat, *, now: datetime, vote_id: UUID | None = None
) -> Register:
    """Add those who do not have this seat yet. Raises: Invalid."""
    for person_id in people:
        if not any((each.person_id, each.seat) == (person_id, seat) for each in register.members):
            entry = RegisterEntry(person_id=person_id, seat=seat, added_at=now, vote_id=vote_id)
            register = replace(register, entries=(*remove(register, person_id, now=now).entries, entry))
    if len(register.members) > MOST_MEMBERS:
        raise Invalid("the register is full; remove former representatives first")
    return register


def remove(register: Register, person_id: UUID, *, now: datetime) -> Register:
    """End somebody's membership, if they have one."""
    entries = tuple(
        replace(each, removed_at=each.removed_at or now) if each.person_id == person_id else each
        for each in register.entries
    )
    return replace(register, entries=entries)
