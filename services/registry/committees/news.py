"""Publishes what people and other services must learn about a committee."""

from collections.abc import Iterable
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import CommitteeNews, CommitteeTold, SupervisorsChanged
from services.registry.committees.committee import Committee, Supervisors


def notify(news: CommitteeNews, about: UUID, persons: Iterable[UUID], uow: UnitOfWork) -> None:
    """Publish news for these persons or accounts. `about` is the id of an election or of an assembly."""
    subject = f"committee-news:{uuid7()}"
    event = CommitteeTold(news=news, about=about, persons=tuple(dict.fromkeys(persons)), at=uow.now)
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)


def notify_of_supervisor(news: CommitteeNews, committee: Committee, person_id: UUID, uow: UnitOfWork) -> None:
    """Publish news about a person, if they are a supervisor, for the other supervisors and the district."""
    if committee.supervisors is not None and person_id in committee.supervising:
        others = [each for each in committee.supervising if each != person_id]
        notify(news, committee.supervisors.assembly_id, others, uow)


def notify_of_lost_member(committee: Committee, person_id: UUID, uow: UnitOfWork) -> None:
    """Publish that a member of either committee has died or was deleted."""
    notify_of_supervisor(CommitteeNews.SUPERVISOR_LEFT, committee, person_id, uow)
    for term, holder in committee.iter_posts():
        if holder.person_id == person_id:
            others = [each for each in committee.list_accounts() if each != holder.account_id]
            notify(CommitteeNews.MEMBER_LOST, term.election_id, others, uow)


def replace_supervisors(
    committee: Committee,
    chosen: Supervisors,
    uow: UnitOfWork,
    *,
    farewell: CommitteeNews = CommitteeNews.SUPERVISOR_REPLACED,
) -> Committee:
    """Replace a committee's supervisors, and notify governance and those who join or leave."""
    subject, sequence = f"supervisors:{committee.community}", committee.emitted + 1
    event = SupervisorsChanged(community=committee.community, members=chosen.members)
    uow.outbox.event(event, subject=subject, sequence=sequence, ordering_key=subject)
    before, after = set(committee.supervising), set(chosen.members)
    if after - before:
        notify(CommitteeNews.SUPERVISOR_CHOSEN, chosen.assembly_id, sorted(after - before), uow)
    if before - after:
        notify(farewell, chosen.assembly_id, sorted(before - after), uow)
    return replace(committee, supervisors=chosen, emitted=sequence)


def end_former_supervisors(committee: Committee, uow: UnitOfWork) -> Committee:
    """End the term of the supervisors chosen before the sitting committee's election (article 36)."""
    present = committee.supervisors
    if present is None or not committee.is_before_term(present.held_at):
        return committee
    if present.waiting is not None and not committee.is_before_term(present.waiting.held_at):
        return replace_supervisors(
            committee, present.waiting, uow, farewell=CommitteeNews.SUPERVISOR_TERM_ENDED
        )
    nobody = replace(present, members=())
    ended = replace_supervisors(committee, nobody, uow, farewell=CommitteeNews.SUPERVISOR_TERM_ENDED)
    return replace(ended, supervisors=None)


def remove_supervisors(committee: Committee, persons: Iterable[UUID], uow: UnitOfWork) -> Committee:
    """Return the committee with these persons taken off its supervisory committee."""
    leaving = set(persons)
    if committee.supervisors is None:
        return committee
    staying = _leave_out(committee.supervisors, leaving)
    if leaving.isdisjoint(committee.supervising):
        return replace(committee, supervisors=staying)
    return replace_supervisors(committee, staying, uow)


def _leave_out(listed: Supervisors, leaving: set[UUID]) -> Supervisors:
    members = tuple(each for each in listed.members if each not in leaving)
    return replace(listed, members=members, waiting=listed.waiting and _leave_out(listed.waiting, leaving))
