"""民主评议: keeps the results of appraisals; two failures in a row end a post, if confirmed (article 37)."""

from datetime import date, timedelta
from itertools import pairwise
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.events import EventRoute, on
from contracts.governance.events import MembersAppraised
from contracts.registry.events import CommitteeNews
from services.registry.committees.committee import Committee, Ending, Holder, Term
from services.registry.committees.endings import add_ending, drop_ending
from services.registry.committees.news import notify
from services.registry.committees.repository import Committees
from services.registry.committees.succession import reinstate

# Enough to convene an assembly, with its ten days of notice.
APPRAISAL_NOTICE = timedelta(days=30)
_YEAR = timedelta(days=365)
_FAILED = "连续两次被评议不称职 Found not competent twice in a row"
_REMINDER = CommitteeNews.SUPERVISOR_APPRAISAL_DUE


def apply_appraisal(event: MembersAppraised, uow: UnitOfWork) -> None:
    """Store a version of an appraisal, and record or undo the end of the posts that depend on it."""
    committee = uow.store(Committees).lock_by_community(event.community)
    known = {each.assembly_id: each for each in committee.appraisals}
    if event.assembly_id in known and known[event.assembly_id].version >= event.version:
        return
    in_order = sorted((known | {event.assembly_id: event}).values(), key=lambda each: each.held_at)
    committee = replace(committee, appraisals=tuple(in_order))
    for term in committee.sitting:
        for holder in term.holders:
            latest = committee.find_term(term.election_id) or term
            committee = _settle_post(committee, latest, holder, uow, by=event.by or None)
    uow.store(Committees).write(committee)


def _settle_post(
    committee: Committee, term: Term, holder: Holder, uow: UnitOfWork, *, by: UUID | None
) -> Committee:
    failures = [
        holder.person_id in each.failed
        for each in committee.appraisals
        if holder.person_id in each.members and to_local_day(each.held_at) >= term.first_day
    ]
    has_failed_twice = any(first and second for first, second in pairwise(failures))
    recorded = next((each for each in holder.endings if each.is_by_appraisal), None)
    if has_failed_twice and holder.ended_on is None and recorded is None:
        ending = Ending(at=uow.now, by=by, reason=_FAILED, is_by_appraisal=True)
        return add_ending(committee, term, holder, ending, uow)
    if not has_failed_twice and recorded is not None:
        return drop_ending(committee, term, holder, recorded, uow)
    if not has_failed_twice and holder.ended_for == _FAILED:
        committee = reinstate(committee, term, holder, uow)
        told = (holder.person_id, *committee.list_accounts())
        notify(CommitteeNews.MEMBER_CLEARED, term.election_id, told, uow)
    return committee


def find_appraisal_due_day(committee: Committee) -> date | None:
    """Return the last day for the next appraisal; None if the committee was not elected in this system."""
    if committee.full_term is None:
        return None
    held = (to_local_day(each.held_at) for each in committee.appraisals if not each.is_withdrawn)
    return max((committee.full_term.first_day, *held)) + _YEAR


def remind_supervisors(committee: Committee, uow: UnitOfWork) -> Committee:
    """Tell the supervisors of each appraisal that is due soon, once."""
    term = committee.full_term
    due_on = find_appraisal_due_day(committee)
    if term is None or due_on is None:
        return committee
    is_due = bool(committee.supervising) and to_local_day(uow.now) >= due_on - APPRAISAL_NOTICE
    if is_due == (_REMINDER in term.reminded):
        return committee
    others = tuple(each for each in term.reminded if each is not _REMINDER)
    if is_due:
        notify(_REMINDER, term.election_id, committee.supervising, uow)
    return committee.replace_term(replace(term, reminded=(*others, _REMINDER) if is_due else others))


EVENTS: tuple[EventRoute, ...] = (on(MembersAppraised, apply_appraisal),)
