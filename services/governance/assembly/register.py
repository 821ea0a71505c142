"""The register of a community's representative assembly 居民代表名册. Pure."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID, uuid5

import msgspec
from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.governance.views.assemblies import RegisterEntry, RepresentativeRegister, Seat

MAX_MEMBERS = 500
_REGISTERS = UUID("5b0f6f0e-3c1d-4a57-9a0b-6d2f8c7e4a19")


class Register(msgspec.Struct, frozen=True, kw_only=True):
    """The present and former members of a community's representative assembly.

    Only registry has their names.
    """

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


def derive_register_id(community: str) -> UUID:
    """Return the id by which the civic record and messages name a community's register."""
    return uuid5(_REGISTERS, community)


def add_members(
    register: Register,
    people: Iterable[UUID],
    seat: Seat,
    *,
    now: datetime,
    vote_id: UUID | None = None,
    by: UUID | UnsetType = UNSET,
) -> Register:
    """Add people to the register with this seat. A person who already has the other kind of seat keeps it.

    Raises: Invalid.
    """
    for person_id in people:
        known = next((each for each in register.members if each.person_id == person_id), None)
        if known is None:
            entries = (
                *register.entries,
                RegisterEntry(person_id=person_id, seat=seat, added_at=now, vote_id=vote_id, added_by=by),
            )
        else:
            entries = tuple(
                _add_seat(each, seat, vote_id) if each is known else each for each in register.entries
            )
        register = replace(register, entries=entries)
    if len(register.members) > MAX_MEMBERS:
        raise Invalid("the register is full; remove former representatives first")
    return register


def _add_seat(entry: RegisterEntry, seat: Seat, vote_id: UUID | None) -> RegisterEntry:
    if entry.seat is not seat:
        entry = replace(entry, seat=Seat.REPRESENTATIVE, on_committee=True)
    return replace(entry, vote_id=vote_id or entry.vote_id, leaving_by=UNSET, leaving_since=UNSET)


def set_leaving(
    register: Register, person_id: UUID, by: UUID | UnsetType = UNSET, since: datetime | UnsetType = UNSET
) -> Register:
    """Record who has asked to remove a member, and when. Without `by` and `since`, clear that record."""
    entries = tuple(
        replace(each, leaving_by=by, leaving_since=since)
        if each.person_id == person_id and not each.removed_at
        else each
        for each in register.entries
    )
    return replace(register, entries=entries)


def remove_committee_seats(register: Register, *, now: datetime) -> Register:
    """Remove the seats of the outgoing committee. Members who are also representatives keep that seat."""
    for each in register.members:
        if each.seat is Seat.COMMITTEE:
            register = remove_member(register, each.person_id, now=now)
    entries = tuple(
        each if each.removed_at else replace(each, on_committee=False) for each in register.entries
    )
    return replace(register, entries=entries)


def remove_member(register: Register, person_id: UUID, *, now: datetime) -> Register:
    """Remove a person from the register, if they are a member."""
    entries = tuple(
        replace(each, removed_at=each.removed_at or now) if each.person_id == person_id else each
        for each in register.entries
    )
    return replace(register, entries=entries)
