"""A community's elected committee over its terms of office, and its supervisory committee. Pure."""

from collections.abc import Collection, Iterator, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.local_time import to_local_day
from contracts.governance.events import CommitteeElected, MembersAppraised
from contracts.registry.events import CommitteeNews
from contracts.registry.views.committees import InvitationWay
from contracts.todos import TO_CONFIRM_ENDING
from contracts.vocabulary import Post

TERM_YEARS = 5
# 居委会组织法, article 25.
HANDOVER = timedelta(days=10)


class IssuedInvitation(msgspec.Struct, frozen=True, kw_only=True):
    """The record of an invitation; `by` is the account that asked for it."""

    at: datetime
    way: InvitationWay
    by: UUID


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """The end of a post, which the account `by` has recorded and somebody else has to confirm."""

    at: datetime
    by: UUID | None
    reason: str
    is_by_appraisal: bool = False

    @property
    def due_on(self) -> date:
        """The last day for confirming it."""
        return to_local_day(self.at) + TO_CONFIRM_ENDING


class Holder(msgspec.Struct, frozen=True, kw_only=True):
    """A person in a post, and the staff account with which they act in it.

    `endings` wait for a second person, the oldest first.
    """

    person_id: UUID
    post: Post
    account_id: UUID
    account_kept: bool = False
    invitations: tuple[IssuedInvitation, ...] = ()
    ended_on: date | None = None
    ended_for: str | None = None
    endings: tuple[Ending, ...] = ()

    @property
    def ending(self) -> Ending | None:
        """The ending that is to be decided next; None if there is none, or the post has ended."""
        return None if self.ended_on else next(iter(self.endings), None)


class Term(msgspec.Struct, frozen=True, kw_only=True):
    """The posts that one election has filled, the highest first.

    `outgoing` lists the accounts and persons whose rights the election ended. `reminded` lists the reminders
    that were sent. `result_on` is the day on which the result was announced.
    """

    election_id: UUID
    is_by_election: bool
    first_day: date
    last_day: date | None
    holders: tuple[Holder, ...]
    presiding: tuple[UUID, ...]
    outgoing: tuple[UUID, ...] = ()
    reminded: tuple[CommitteeNews, ...] = ()
    result_on: date | None = None

    @property
    def elected_on(self) -> date:
        """The day of the result, or the first day in office if that is not on record."""
        return self.result_on or self.first_day

    @property
    def handover_due_on(self) -> date | None:
        """The last day for the handover; None if the director stays."""
        has_director = any(each.post is Post.DIRECTOR for each in self.holders)
        is_due = has_director or not self.is_by_election or self.result_on is not None
        return self.elected_on + HANDOVER if is_due else None

    def find_holder(self, person_id: UUID) -> Holder | None:
        """Return the post that this election gave to a person."""
        return next((each for each in self.holders if each.person_id == person_id), None)

    def replace_holder(self, changed: Holder) -> Term:
        """Return the term with a person's post replaced."""
        holders = (changed if each.person_id == changed.person_id else each for each in self.holders)
        return replace(self, holders=tuple(holders))


class Supervisors(msgspec.Struct, frozen=True, kw_only=True):
    """居务监督委员会: the persons whom an assembly has chosen, the chair first.

    `entered` are those whom `recorded_by` has put on the list since `recorded_at`. `waiting` replaces the
    list once a second person confirms it.
    """

    members: tuple[UUID, ...]
    assembly_id: UUID
    held_at: datetime
    recorded_by: UUID
    recorded_at: datetime | None = None
    entered: tuple[UUID, ...] = ()
    waiting: Supervisors | None = None


class Committee(msgspec.Struct, frozen=True, kw_only=True):
    """A community's terms of office, oldest first.

    `revision` counts the changes to members' rights; open sessions must be updated after each change.
    `emitted` counts the events published about the supervisors. `coming` is the term of an election that has
    a result, until its winners take office; it has no holders yet. `appraisals` has each assembly's latest
    version, the oldest assembly first.
    """

    community: str
    terms: tuple[Term, ...] = ()
    supervisors: Supervisors | None = None
    coming: Term | None = None
    appraisals: tuple[MembersAppraised, ...] = ()
    unattended_told: bool = False
    revision: int = 0
    emitted: int = 0

    @property
    def sitting(self) -> tuple[Term, ...]:
        """The sitting committee's terms: from the latest full election and the by-elections since."""
        whole = [at for at, each in enumerate(self.terms) if not each.is_by_election]
        return self.terms[max(whole, default=0) :]

    @property
    def current(self) -> tuple[Term, ...]:
        """The sitting committee's terms, and the coming one."""
        return self.sitting if self.coming is None else (*self.sitting, self.coming)

    @property
    def full_term(self) -> Term | None:
        """The term of the latest full election; None if that was not held in this system."""
        return next((each for each in self.sitting if not each.is_by_election), None)

    @property
    def supervising(self) -> tuple[UUID, ...]:
        """The members of the supervisory committee."""
        return () if self.supervisors is None else self.supervisors.members

    def is_before_term(self, at: datetime) -> bool:
        """Return whether a moment lies before the day on which the sitting committee was elected."""
        return self.full_term is not None and to_local_day(at) < self.full_term.elected_on

    def iter_posts(self) -> Iterator[tuple[Term, Holder]]:
        """Yield the posts that have not been ended, the highest first."""
        for post in Post:
            for term in self.sitting:
                yield from ((term, each) for each in term.holders if each.post is post and not each.ended_on)

    def list_accounts(self) -> list[UUID]:
        """Return the accounts of the posts that have not been ended."""
        return [each.account_id for _, each in self.iter_posts()]

    def find_term(self, election_id: UUID) -> Term | None:
        """Return the term that an election began."""
        terms = (*self.terms, *self.current)
        return next((each for each in terms if each.election_id == election_id), None)

    def replace_term(self, changed: Term) -> Committee:
        """Return the committee with one of its terms replaced."""
        if self.coming is not None and self.coming.election_id == changed.election_id:
            return replace(self, coming=changed)
        terms = (changed if each.election_id == changed.election_id else each for each in self.terms)
        return replace(self, terms=tuple(terms))


def compute_last_day(first_day: date) -> date:
    """Return the day before a term's fifth anniversary. The anniversary of 29 February is 1 March."""
    month = first_day.replace(year=first_day.year + TERM_YEARS, day=1)
    return month + timedelta(days=first_day.day - 2)


def find_displaced_posts(
    committee: Committee, winners: Sequence[Holder], *, is_by_election: bool
) -> list[Holder]:
    """Return the posts that an election ends.

    A full election ends all posts. A by-election ends only the earlier posts of its winners and, if it elects
    a director, the post of the previous director.
    """
    elected = {each.person_id for each in winners}
    has_director = any(each.post is Post.DIRECTOR for each in winners)
    return [
        each
        for _, each in committee.iter_posts()
        if not is_by_election or each.person_id in elected or (has_director and each.post is Post.DIRECTOR)
    ]


def begin_term(
    committee: Committee, event: CommitteeElected, winners: Sequence[Holder], *, outgoing: Collection[UUID]
) -> Committee:
    """就职: add an election's term, and end the posts that it replaces."""
    displaced = find_displaced_posts(committee, winners, is_by_election=event.is_by_election)
    sitting_until = next((each.last_day for each in committee.sitting), None)
    coming = committee.find_term(event.election_id)
    term = Term(
        election_id=event.election_id,
        is_by_election=event.is_by_election,
        first_day=event.first_day,
        last_day=sitting_until if event.is_by_election else compute_last_day(event.first_day),
        holders=tuple(sorted(winners, key=lambda each: list(Post).index(each.post))),
        presiding=event.presiding,
        outgoing=tuple(sorted({*outgoing, *(each.person_id for each in displaced)})),
        reminded=() if coming is None else coming.reminded,
        result_on=event.result_on or None,
    )
    ended = end_posts(committee, displaced, on=event.first_day)
    return replace(ended, terms=(*ended.terms, term), coming=None)


def end_posts(
    committee: Committee, holders: Collection[Holder], *, on: date, reason: str | None = None
) -> Committee:
    """Return the committee with these posts ended."""

    def ended(holder: Holder) -> Holder:
        return replace(holder, ended_on=on, ended_for=reason) if holder in holders else holder

    terms = tuple(replace(each, holders=tuple(map(ended, each.holders))) for each in committee.terms)
    return replace(committee, terms=terms, revision=committee.revision + 1)
