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


def replace_supervisors(committee: Committee, chosen: Supervisors, uow: UnitOfWork) -> Committee:
    """Replace a committee's supervisors, and notify governance and those who join or leave."""
    subject, sequence = f"supervisors:{committee.community}", committee.emitted + 1
    event = SupervisorsChanged(community=committee.community, members=chosen.members)
    uow.outbox.event(event, subject=subject, sequence=sequence, ordering_key=subject)
    before, after = set(committee.supervising), set(chosen.members)
    if after - before:
        notify(CommitteeNews.SUPERVISOR_CHOSEN, chosen.assembly_id, sorted(after - before), uow)
    if before - after:
        notify(CommitteeNews.SUPERVISOR_REPLACED, chosen.assembly_id, sorted(before - after), uow)
    return replace(committee, supervisors=chosen, emitted=sequence)


def remove_supervisors(committee: Committee, persons: Iterable[UUID], uow: UnitOfWork) -> Committee:
    """Return the committee with these persons taken off its supervisory committee."""
    leaving = set(persons)
    if committee.supervisors is None or leaving.isdisjoint(committee.supervising):
        return committee
    staying = tuple(each for each in committee.supervising if each not in leaving)
    return replace_supervisors(committee, replace(committee.supervisors, members=staying), uow)
