"""An election and its election committee 居民选举委员会 (居委会组织法 2026, article 15). Pure."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.principal import Principal
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.governance.commands import committee_elections as commands
from contracts.governance.views.assemblies import AssemblyState
from contracts.governance.views.committee_elections import NamedElector, VacancyCause
from contracts.registry.views.electors import Housemates, PublishedPerson
from contracts.vocabulary import Role
from services.governance.assembly.assembly import Assembly
from services.governance.vote.access import is_presiding
from services.governance.vote.vote import MIN_TEXT_LENGTH, Presiding
from services.wording import fit_text

MIN_MEMBERS, MAX_REASON_LENGTH = 3, 500
_HELD = frozenset({AssemblyState.CLOSED, AssemblyState.PUBLISHED, AssemblyState.CERTIFIED})
_RELATIVE_STANDS = "近亲属是候选人 A close relative is a candidate"
_REPLACED = "改选 Replaced by a new choice"


class Member(msgspec.Struct, frozen=True, kw_only=True):
    """A person's membership of an election committee, and the close relatives that they have declared."""

    person_id: UUID
    name: str
    since: datetime
    relatives: tuple[NamedElector, ...] = ()
    has_declared: bool = False
    left_at: datetime | None = None
    reason: str | None = None


class LeftOut(msgspec.Struct, frozen=True):
    """A winner who did not take office with the others."""

    person_id: UUID
    cause: VacancyCause


class Election(msgspec.Struct, frozen=True, kw_only=True):
    """The election of a community's committee. `rounds` are its votes, oldest first.

    `chosen_at` is when its present election committee was recorded. `result_on` is the day from which the
    handover is due.
    """

    id: UUID
    community: str
    formed_at: datetime
    chosen_at: datetime
    assembly_id: UUID | None = None
    members: tuple[Member, ...] = ()
    is_by_election: bool = False
    rounds: tuple[UUID, ...] = ()
    result_on: date | None = None
    took_office_on: date | None = None
    called_off_for: str | None = None
    left_out: tuple[LeftOut, ...] = ()
    version: int = 0

    @property
    def is_over(self) -> bool:
        """Whether the winners are in office or the election was called off."""
        return self.took_office_on is not None or self.called_off_for is not None

    @property
    def sitting(self) -> tuple[Member, ...]:
        """The members who have not left, the chair first."""
        return tuple(each for each in self.members if each.left_at is None)

    @property
    def presiding(self) -> tuple[Presiding, ...]:
        """The members who may act for the election committee; empty once the election is over."""
        return () if self.is_over else tuple(Presiding(each.person_id, each.since) for each in self.sitting)


def require_member(election: Election, principal: Principal) -> None:
    """Check that the caller is on the election committee. Raises: Forbidden."""
    if not is_presiding(election.presiding, principal):
        raise Forbidden("only the election committee may do this")


def require_member_or_district(election: Election, principal: Principal) -> None:
    """Check that the caller is on the election committee or acts for the district. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        require_member(election, principal)


def check_assembly(assembly: Assembly | None, community: str, *, after: datetime | None = None) -> None:
    """Check that an assembly can have chosen the election committee.

    It must belong to the community, have passed a point, and have met later than `after`.

    Raises: Invalid.
    """
    if assembly is None or assembly.community != community:
        raise Invalid("choose the assembly that chose the election committee", field="assembly_id")
    if assembly.state not in _HELD or not any(each.passed for each in assembly.agenda):
        raise Invalid(
            "that assembly has passed nothing yet; record its vote and close it", field="assembly_id"
        )
    if after is not None and (assembly.opened_at or assembly.held_at) <= after:
        raise Invalid(
            "only a later assembly can choose again; convene one, or ask the district", field="assembly_id"
        )


def seat_committee(
    election: Election,
    command: commands.ChooseCommittee,
    *,
    candidates: Collection[UUID],
    housemates: Collection[Housemates] = (),
    now: datetime,
) -> Election:
    """推选: make the chosen people the election committee, replacing any other members. Raises: Invalid."""
    chosen = resolve_persons(command.members, command.found_persons, field="members")
    if len(chosen) < max(MIN_MEMBERS, len(command.members)):
        raise Invalid("an election committee needs at least three different people", field="members")
    before = {each.person_id: each for each in election.members}
    members = tuple(_build_member(each, before.get(each.person_id), now) for each in chosen)
    if any(_has_conflict_of_interest(each, candidates, housemates) for each in members):
        raise Invalid("a candidate or a close relative of one cannot be a member", field="members")
    former = tuple(
        each if each.left_at else replace(each, left_at=now, reason=_REPLACED)
        for each in election.members
        if each.left_at or each.person_id not in command.members
    )
    return replace(election, members=(*former, *members), assembly_id=command.assembly_id, chosen_at=now)


def _build_member(person: PublishedPerson, before: Member | None, now: datetime) -> Member:
    """Return a person's current membership, or a new membership that keeps the relatives declared earlier."""
    if before is not None and before.left_at is None:
        return before
    relatives = () if before is None else before.relatives
    return Member(person_id=person.person_id, name=person.name, since=now, relatives=relatives)


def resolve_persons(
    persons: Iterable[UUID], found: Sequence[PublishedPerson], *, field: str
) -> list[PublishedPerson]:
    """Look up these ids among the people that registry has found, and return each person once.

    Raises: Invalid for a person who may not vote here.
    """
    known = {each.person_id: each for each in found}
    wanted = dict.fromkeys(persons)
    if not wanted.keys() <= known.keys():
        raise Invalid("only those who may vote in this community can be named", field=field)
    return [known[each] for each in wanted]


def leave_committee(
    election: Election, command: commands.LeaveElectionCommittee, principal: Principal, *, now: datetime
) -> Election:
    """退出: remove a member from the election committee. If the chair leaves, the next member becomes chair.

    Raises: Forbidden, NotFound, Conflict.
    """
    if not principal.has(Role.DISPATCHER):
        _require_self_or_chair(election, command.person_id, principal)
    reason = fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_REASON_LENGTH)
    return _update_member(election, command.person_id, left_at=now, reason=reason)


def declare_relatives(
    election: Election,
    command: commands.DeclareRelatives,
    principal: Principal,
    *,
    candidates: Collection[UUID],
    now: datetime,
) -> Election:
    """申报近亲属: set a member's close relatives. If one of them is a candidate, the member leaves.

    Raises: as `leave`, Invalid.
    """
    _require_self_or_chair(election, command.person_id, principal)
    relatives = tuple(
        NamedElector(person_id=each.person_id, name=each.name)
        for each in resolve_persons(command.relatives, command.found_persons, field="relatives")
    )
    must_leave = any(each in candidates for each in command.relatives)
    leaving = {"left_at": now, "reason": _RELATIVE_STANDS} if must_leave else {}
    return _update_member(election, command.person_id, relatives=relatives, has_declared=True, **leaving)


def refuse_conflict_of_interest(
    election: Election, candidates: Collection[UUID], housemates: Collection[Housemates]
) -> None:
    """Refuse candidates who are on the election committee, or are close relatives of a member.

    Raises: Conflict.
    """
    member = next(
        (each for each in election.sitting if _has_conflict_of_interest(each, candidates, housemates)), None
    )
    if member is not None:
        raise Conflict(
            "a member of the election committee, or a close relative of one, is among the candidates; "
            "that member has to leave the committee first",
            member=str(member.person_id),
        )


def end_election(election: Election, **outcome: date | str) -> Election:
    """End an election, and delete the members' relatives, which are no longer needed."""
    members = tuple(replace(each, relatives=()) for each in election.members)
    return replace(election, members=members, **outcome)


def _has_conflict_of_interest(
    member: Member, candidates: Collection[UUID], housemates: Collection[Housemates]
) -> bool:
    """Return whether a member or a close relative, declared or known from the register, is a candidate."""
    known = (each for each in housemates if each.are_relatives and each.housemate_id == member.person_id)
    family = {
        member.person_id,
        *(each.person_id for each in member.relatives),
        *(each.person_id for each in known),
    }
    return not family.isdisjoint(candidates)


def _require_self_or_chair(election: Election, person_id: UUID, principal: Principal) -> None:
    require_member(election, principal)
    if principal.account not in (person_id, election.sitting[0].person_id):
        raise Forbidden("ask that member or the chair to record this")


def _update_member(election: Election, person_id: UUID, **changes: object) -> Election:
    """Return the election with changes to one of its current members. Raises: NotFound."""
    member = next((each for each in election.sitting if each.person_id == person_id), None)
    if member is None:
        raise NotFound("this person is not on the election committee")
    members = tuple(replace(each, **changes) if each is member else each for each in election.members)
    return replace(election, members=members)
