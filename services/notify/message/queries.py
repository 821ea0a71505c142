"""Queries for the caller's messages, and the operator's preview of all texts."""

from collections import defaultdict
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.notify.queries import ListMessages, PreviewTexts
from contracts.notify.views import MessagePage, MessageThread, MessageView, TextPreview, TextPreviews
from contracts.vocabulary import Role
from services.notify.message import listing, repository
from services.notify.message.kinds import DANGERS, KINDS, Kind
from services.notify.message.listing import CURSORS, About, Cursor, Inbox, MessageRow, Wanted
from services.notify.message.message import InvalidCount, require_reader
from services.notify.message.threads import ThreadCounts, count_threads
from services.notify.reference.repository import Category, load_categories
from services.notify.texts.keys import TEMPLATES
from services.notify.texts.matter_paths import build_path
from services.notify.texts.matters import MatterTemplate
from services.notify.texts.rendering import name_case, render_news, render_text
from services.notify.texts.subject import CaseSubject

MAX_PAGE_SIZE = 100
_NO_CASE = (UUID(int=0), "000000-00000000-000000", "")


def list_messages(database: Database, principal: Principal, query: ListMessages) -> MessagePage:
    """Return a page of the caller's messages, newest first.

    Raises: NotAPerson, InvalidCount, MalformedCursor.
    """
    person = require_reader(principal)
    limit = query.limit
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise InvalidCount(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    below = CURSORS.decode(query.cursor)
    inbox = Inbox(person, _get_requested_kinds(query), principal.unconfirmed_since, query.withheld)
    wanted = Wanted(query.unread_only, query.threads, query.case_id)
    with database.snapshot() if query.threads else database.reading() as connection:
        found = listing.list_page(connection, inbox, wanted, below=below, limit=limit + 1)
        lines, further = CURSORS.page(found, limit, lambda last: Cursor(last.at, last.position))
        categories = load_categories(connection, sorted({line.category for line in lines if line.category}))
        subjects = repository.load_subjects(connection, {line.case_id for line in lines if line.number})
        unread, unread_threads = listing.count_unread(connection, inbox)
        threads = count_threads(connection, person, {line.case_id for line in lines}) if query.threads else {}
    return MessagePage(
        items=tuple(
            build_view(
                line,
                subjects.get(line.case_id),
                categories.get(line.category or ""),
                threads.get((line.case_id, line.number)),
            )
            for line in lines
        ),
        next_cursor=further,
        unread=unread,
        unread_threads=unread_threads,
    )


def _get_requested_kinds(query: ListMessages) -> About:
    """Return the kinds of message that a query asks for."""
    if query.everything:
        return About.EVERYTHING
    return About.CASES_AND_VOTES if query.votes else About.CASES


def preview_texts(database: Database, principal: Principal, _query: PreviewTexts) -> TextPreviews:
    """Return every message text, filled in with the latest case unless private. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        case_id, number, code = repository.find_latest_case(connection) or _NO_CASE
        category = load_categories(connection, [code]).get(code)
        subject = repository.load_subjects(connection, [case_id]).get(case_id)
    if subject is not None and (subject.confidential or subject.private is not False):
        number, category, subject = _NO_CASE[1], None, None
    # An operator may not know the exact place of a case.
    subject = subject and replace(subject, building=None)
    items = []
    for each in sorted(TEMPLATES, key=lambda each: [*Kind, None].index(KINDS.get(each))):
        name = name_case(each, subject, category, number=number)
        text = render_text(each, number=number, name=name, figures=defaultdict(int))
        items.append(TextPreview(template=each.value, kind=KINDS.get(each), text_zh=text.zh, text_en=text.en))
    return TextPreviews(items=tuple(items))


def build_view(
    line: MessageRow,
    subject: CaseSubject | None,
    category: Category | None,
    counts: ThreadCounts | None = None,
) -> MessageView:
    """Return the view of a message, with its rendered text, and with its thread if that is counted."""
    name = name_case(line.template, subject, category, number=line.number)
    text = render_text(line.template, number=line.number, name=name, figures=line.figures)
    return MessageView(
        message_id=line.message_id,
        template=line.template.value,
        text_zh=text.zh,
        text_en=text.en,
        case_id=line.case_id,
        number=line.number,
        at=line.at,
        read=line.read_at is not None,
        vote_id=line.vote_id,
        danger=line.template in DANGERS,
        path=build_path(line.template, line.case_id) if isinstance(line.template, MatterTemplate) else None,
        thread=UNSET if counts is None else _build_thread(line, counts, is_named=name is not None),
    )


def _build_thread(line: MessageRow, counts: ThreadCounts, *, is_named: bool) -> MessageThread:
    news = render_news(line.template, is_named=is_named, figures=line.figures)
    return MessageThread(**counts._asdict(), news_zh=news.zh, news_en=news.en)


QUERIES = (answer(ListMessages, list_messages), answer(PreviewTexts, preview_texts))
