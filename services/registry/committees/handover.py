"""工作移交: records a handover item by item, and sends reminders.

It begins with the result, before the winners take office. Reminders are sent about a handover or an appraisal
that is due, and about a committee for which nobody can sign in.
"""

from datetime import date, timedelta

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import EventRoute, on
from chassis.refusal import Forbidden, NotFound
from contracts.governance.events import ElectionResultChanged
from contracts.registry.commands.committees import MAX_NOTE_LENGTH, RecordHandoverItem
from contracts.registry.events import CommitteeNews
from contracts.registry.views.committees import CommitteeHandover, CommitteeReceipt
from services.registry.committees import repository
from services.registry.committees.appraisals import remind_supervisors
from services.registry.committees.committee import Committee, Term
from services.registry.committees.news import notify
from services.registry.committees.reads import Incumbents
from services.registry.committees.repository import Committees, HandoverEntries, HandoverEntry
from services.wording import fit_text

_DUE_SOON = timedelta(days=3)
# The winners' time to set their passwords.
_UNATTENDED_AFTER = timedelta(days=2)


def follow_result(event: ElectionResultChanged, uow: UnitOfWork) -> None:
    """Begin the handover once an election has a result, or cancel it if the result is withdrawn.

    What has been recorded of the handover is kept.
    """
    committee = uow.store(Committees).lock_by_community(event.community)
    known = committee.find_term(event.election_id)
    if known in committee.terms or (known is None and event.result_on is None):
        return
    coming = None
    if event.result_on is not None:
        coming = Term(
            election_id=event.election_id,
            is_by_election=event.is_by_election,
            first_day=event.result_on,
            last_day=None,
            holders=(),
            presiding=event.presiding,
            reminded=() if known is None else known.reminded,
            result_on=event.result_on,
        )
        if untold := [each for each in event.presiding if known is None or each not in known.presiding]:
            notify(CommitteeNews.HANDOVER_BEGUN, event.election_id, untold, uow)
    uow.store(Committees).write(replace(committee, coming=coming))


def record_item(message: RecordHandoverItem, uow: UnitOfWork) -> CommitteeReceipt:
    """登记移交: add an entry about an item. Raises: NotFound, Forbidden, TextTooShort, TextTooLong."""
    committee, term = uow.store(Committees).lock_by_election(message.election_id)
    handover = Incumbents(uow.connection, [committee]).build_handover_view(committee, term, uow.principal)
    if handover is None:
        raise NotFound
    if not handover.may_record:
        raise Forbidden(
            "only the election committee and the new members record the handover, each with their own sign-in"
        )
    entry = HandoverEntry(
        election_id=term.election_id,
        subject=message.subject,
        received=message.received,
        note=fit_text(message.note, "note", 0 if message.received else 2, MAX_NOTE_LENGTH),
        account_id=require_account_id(uow.principal),
        at=uow.now,
    )
    uow.store(HandoverEntries).append(entry)
    return CommitteeReceipt(community=committee.community)


def remind(database: Database) -> None:
    """Send each reminder that has become due, once."""
    with database.writing(Context.for_system()) as uow:
        store = uow.store(Committees)
        store.lock()
        found = [each for each in repository.list_committees(uow.connection) if each.current]
        incumbents = Incumbents(uow.connection, found)
        for committee in filter(incumbents.community_exists, found):
            reminded = _report_if_unattended(committee, incumbents, uow) if committee.terms else committee
            for term in committee.current:
                reminded = reminded.replace_term(_remind_of_handover(committee, term, incumbents, uow))
            reminded = remind_supervisors(reminded, uow)
            if reminded != committee:
                store.write(reminded)


def _report_if_unattended(committee: Committee, incumbents: Incumbents, uow: UnitOfWork) -> Committee:
    latest = committee.terms[-1]
    is_due = incumbents.is_unattended(committee) and incumbents.today >= latest.first_day + _UNATTENDED_AFTER
    if is_due and not committee.unattended_told:
        notify(CommitteeNews.UNATTENDED, latest.election_id, (), uow)
    return replace(committee, unattended_told=is_due)


def _remind_of_handover(committee: Committee, term: Term, incumbents: Incumbents, uow: UnitOfWork) -> Term:
    """Send a due handover reminder to the election committee or, in office, to the highest member, once.

    Return the term, with the reminder recorded in it.
    """
    news = _choose_reminder(incumbents.build_handover_view(committee, term, uow.principal), incumbents.today)
    if news is None or news in term.reminded:
        return term
    # The owner may not have opened the committee account yet.
    owner = [
        key for _, each in incumbents.list_serving(committee)[:1] for key in (each.account_id, each.person_id)
    ]
    notify(news, term.election_id, term.presiding if term == committee.coming else owner, uow)
    return replace(term, reminded=(*term.reminded, news))


def _choose_reminder(handover: CommitteeHandover | None, today: date) -> CommitteeNews | None:
    if handover is None or all(each.received for each in handover.items):
        return None
    if handover.is_overdue:
        return CommitteeNews.HANDOVER_OVERDUE
    return CommitteeNews.HANDOVER_DUE if today >= handover.due_on - _DUE_SOON else None


COMMANDS: tuple[CommandRoute, ...] = (command(RecordHandoverItem, record_item),)
EVENTS: tuple[EventRoute, ...] = (on(ElectionResultChanged, follow_result),)
