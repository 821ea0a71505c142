"""Questions answered on the spot 当场答复, and the answers that staff share across the district for reuse."""

from collections.abc import Iterable
from operator import attrgetter
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from chassis.secrecy import asks_for_secrecy
from contracts.envelope import uuid7
from contracts.intake.commands.cases import ReportCase
from contracts.intake.commands.hotline import RecordQuestion, WithdrawQuestion
from contracts.intake.hotline_queries import FindAnswers, FindQuestions, GetAsker, ListOwnQuestions
from contracts.intake.views.cases import CaseReceipt, Channel
from contracts.intake.views.hotline import (
    AnsweredQuestion,
    AnsweredQuestions,
    KnownAnswer,
    KnownAnswers,
    QuestionReceipt,
)
from contracts.vocabulary import Role
from services.intake.case.handlers import loop as handlers
from services.intake.case.model.errors import PhoneWithheld, ReporterUnknown
from services.intake.case.model.validation import clean_text
from services.intake.hotline.private_subjects import has_private_subject
from services.intake.recognition.recogniser import Recogniser
from services.intake.recognition.repository import get_recogniser, load_recogniser
from services.intake.reference.repository import find_area
from services.intake.reply.repository import load_replies
from services.intake.search.terms import list_pairs, normalise, parse_search

MAX_QUESTIONS, MAX_ANSWERS = 50, 5
# An answer is offered if it has this share of the question's pairs of characters, or this many of them.
_MIN_SHARE, _ENOUGH_PAIRS = 0.25, 3
metadata = sa.MetaData()

questions = sa.Table(
    "answered_question",
    metadata,
    sa.Column("question_id", sa.UUID, primary_key=True),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("by", sa.UUID, nullable=False),
    sa.Column("community", sa.Text),
    sa.Column("caller", sa.UUID),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("answer", sa.Text, nullable=False),
    sa.Column("words", sa.Text, nullable=False),
    sa.Column("shared", sa.Boolean, nullable=False),
    sa.Column("withdrawn_at", TIMESTAMP(timezone=True)),
    sa.Column("withdrawn_by", sa.UUID),
)

_FOUND = """
WHERE ((%(hotline)s AND (community IS NULL OR shared)) OR community = ANY(%(communities)s::text[]))
AND (caller = ANY(%(callers)s::uuid[]) OR words LIKE ALL(%(patterns)s::text[]))
ORDER BY at DESC, question_id LIMIT %(limit)s
"""
_OWN = "WHERE caller = %(caller)s ORDER BY at DESC, question_id"
_SHARED = """
WHERE shared AND withdrawn_at IS NULL AND words LIKE ANY(%(patterns)s::text[]) ORDER BY at DESC LIMIT 1000
"""


class Question(AnsweredQuestion, frozen=True, kw_only=True):
    """An answered question. `community` is the window's community, or None if the hotline answered."""

    by: UUID
    community: str | None
    caller: UUID | None
    words: str
    withdrawn_by: UUID | None = None


class Questions(TableStore[UUID, Question], table=questions, lock="UPDATE"):
    """Answered questions by id."""


def record_question(command: RecordQuestion, uow: UnitOfWork) -> QuestionReceipt:
    """当场答复: record a question with its answer, and report any danger in the question.

    The answer is not checked for dangers, because safety advice mentions dangers.

    Raises: Forbidden, Conflict, Invalid.
    """
    principal = uow.principal
    store = uow.store(Questions)
    _check_takes_calls(principal)
    if store.get(command.question_id) is not None:
        raise Conflict(question_id=str(command.question_id))
    text, reply = clean_text(command.text, "text"), clean_text(command.answer, "answer")
    if not text or not reply:
        raise Invalid(field="answer" if text else "text", reason="required")
    question = Question(
        question_id=command.question_id,
        at=uow.now,
        by=require_account_id(principal),
        community=None if principal.has(Role.HOTLINE) else principal.scope["community"],
        caller=command.caller,
        text=text,
        answer=reply,
        words=normalise(f"{text} {reply}"),
        shared=command.shared and not asks_for_secrecy(text),
        withdrawn_at=None,
    )
    store.put(question.question_id, question)
    if not get_recogniser(uow).recognise(text):
        return QuestionReceipt(question_id=question.question_id)
    return QuestionReceipt(question_id=question.question_id, case=_report_danger(question, command, uow))


def _report_danger(question: Question, command: RecordQuestion, uow: UnitOfWork) -> CaseReceipt:
    """Report a question as a danger, at the given place if the desk may report there."""
    area = find_area(uow, command.grid) if command.grid else None
    report = ReportCase(
        command_id=command.command_id,
        case_id=uuid7(),
        grid=area.code if area and question.community in {None, area.community} else None,
        mention=command.mention,
        text=question.text,
        address=command.address or "",
        occurred_at=uow.now,
        channel=Channel.HOTLINE if question.community is None else Channel.COUNTER,
        caller=question.caller,
        anonymous=question.caller is None,
    )
    return handlers.report(report, uow)


def withdraw_answer(command: WithdrawQuestion, uow: UnitOfWork) -> QuestionReceipt:
    """Mark the answer to a question as wrong. Raises: Forbidden, NotFound.

    Staff may mark the questions of their own desk. The hotline may also mark any shared question.
    """
    principal = uow.principal
    store = uow.store(Questions)
    _check_takes_calls(principal)
    found = store.get(command.question_id)
    if found is None or not _can_manage(principal, found):
        raise NotFound
    if found.withdrawn_at is None:
        changed = msgspec.structs.replace(
            found, withdrawn_at=uow.now, withdrawn_by=require_account_id(principal)
        )
        store.put(found.question_id, changed)
    return QuestionReceipt(question_id=found.question_id)


def get_asker(database: Database, principal: Principal, query: GetAsker) -> UUID:
    """Return the person who was given a wrong answer.

    Raises: Forbidden, NotFound, PhoneWithheld, ReporterUnknown.
    """
    _check_takes_calls(principal)
    with database.reading() as connection:
        found = Questions.find(connection, [query.question_id]).get(query.question_id)
    if found is None or not _can_manage(principal, found):
        raise NotFound
    if found.withdrawn_at is None:
        raise PhoneWithheld
    if found.caller is None:
        raise ReporterUnknown
    return found.caller


def find_questions(database: Database, principal: Principal, query: FindQuestions) -> AnsweredQuestions:
    """Search the questions of the caller's desk, by text or by asker. Raises: Forbidden, Invalid."""
    _check_takes_calls(principal)
    words = parse_search(query.q).words if query.q else ()
    params = {
        "hotline": principal.has(Role.HOTLINE),
        "communities": list(_list_own_communities(principal)),
        "callers": list(query.callers),
        # `LIKE ALL` with no patterns matches every text.
        "patterns": [f"%{word}%" for word in words] or None,
        "limit": MAX_QUESTIONS,
    }
    with database.reading() as connection:
        found = Questions.read(connection, _FOUND, params)
        if found and query.without_private:
            recogniser = load_recogniser(connection, to_local_day(cell_now(connection)))
            found = [each for each in found if not _may_be_private(each, recogniser)]
    return _build_views(found)


def _may_be_private(question: Question, recogniser: Recogniser) -> bool:
    """Return whether a question that is not shared asks for secrecy, or tells of a quarrel or a danger."""
    text = question.text
    return not question.shared and bool(
        asks_for_secrecy(text) or has_private_subject(text) or recogniser.recognise(text)
    )


def list_own_questions(
    database: Database, principal: Principal, _query: ListOwnQuestions
) -> AnsweredQuestions:
    """Return what the caller has asked; on a shared phone, nothing that may be private."""
    with database.reading() as connection:
        found = Questions.read(connection, _OWN, {"caller": require_account_id(principal)})
        if found and principal.shares_number:
            recogniser = load_recogniser(connection, to_local_day(cell_now(connection)))
            found = [each for each in found if not _may_be_private(each, recogniser)]
    return _build_views(
        [each for each in found if principal.may_read_secrets_of(each.at) or not asks_for_secrecy(each.text)]
    )


def find_answers(database: Database, principal: Principal, query: FindAnswers) -> KnownAnswers:
    """Return the shared answers and ready-made texts that fit a question best. Raises: Forbidden."""
    _check_takes_calls(principal)
    asked = list_pairs(query.text)
    with database.reading() as connection:
        shared = Questions.read(connection, _SHARED, {"patterns": [f"%{pair}%" for pair in asked]})
        replies = load_replies(connection, require_account_id(principal))
    known = [
        *(KnownAnswer(answer=each.answer, question=each.text, at=each.at) for each in shared),
        *(KnownAnswer(answer=each.text) for each in replies),
    ]
    common = {each: len(asked & list_pairs(f"{each.question or ''} {each.answer}")) for each in known}
    least = max(1.0, min(_ENOUGH_PAIRS, _MIN_SHARE * len(asked)))
    best: dict[str, KnownAnswer] = {}
    for each in sorted(known, key=common.__getitem__, reverse=True):
        if common[each] >= least:
            best.setdefault(each.answer, each)
    return KnownAnswers(items=tuple(best.values())[:MAX_ANSWERS])


def _check_takes_calls(principal: Principal) -> None:
    if not principal.has(Role.HOTLINE, Role.CLERK):
        raise Forbidden


def _can_manage(principal: Principal, question: Question) -> bool:
    """Return whether a question belongs to the caller's desk. Shared questions also belong to the hotline."""
    return question.community in _list_own_communities(principal) or (
        principal.has(Role.HOTLINE) and (question.community is None or question.shared)
    )


def _list_own_communities(principal: Principal) -> tuple[str, ...]:
    """Return a clerk's community and the dissolved ones that have passed to it."""
    return principal.communities if principal.has(Role.CLERK) else ()


def _build_views(found: Iterable[Question]) -> AnsweredQuestions:
    names = AnsweredQuestion.__struct_fields__
    return AnsweredQuestions(
        items=tuple(AnsweredQuestion(**{name: getattr(each, name) for name in names}) for each in found)
    )


_ONE = ((Questions, attrgetter("question_id")),)
COMMANDS = (
    command(RecordQuestion, record_question, loads=_ONE),
    command(WithdrawQuestion, withdraw_answer, loads=_ONE),
)
QUERIES = (
    answer(FindQuestions, find_questions),
    answer(GetAsker, get_asker),
    answer(ListOwnQuestions, list_own_questions),
    answer(FindAnswers, find_answers),
)
