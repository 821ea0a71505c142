"""Query handlers for consultations. Public views name no household."""

from collections import Counter
from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import NotFound
from contracts.governance.queries import GetConsultation, ListConsultationAnswers, ListConsultations
from contracts.governance.views import courtyard as views
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.authority import authorize_actor
from services.governance.consultation.consultation import Consultation
from services.governance.consultation.repository import Answers, Consultations
from services.governance.paging import CURSORS, Cursor

_COUNTS = sa.text("""
SELECT consultation_id, option, count(*), count(*) FILTER (WHERE at_door) FROM consultation_answer
WHERE consultation_id = ANY(:ids) AND option IS NOT NULL GROUP BY consultation_id, option
""")
_ANSWERS = "WHERE consultation_id = %(id)s AND option IS NOT NULL ORDER BY household"
_ALIKE = ("community", "topic_id", "title", "text", "places", "asked_at", "closes_at", "reason", "amendments")


def list_consultations(database: Database, query: ListConsultations) -> views.ConsultationPage:
    """Return a page of consultations, newest first. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    page = paging.select_page(
        Consultations.select(),
        Consultations.table.c.asked_at,
        community=query.community,
        behind=behind,
        limit=limit,
    )
    with database.reading() as connection:
        found = Consultations.fetch(connection, page)
        items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.asked_at, last.id))
        return views.ConsultationPage(items=_build_views(connection, items), next_cursor=next_cursor)


def get_consultation(database: Database, query: GetConsultation) -> views.ConsultationView:
    """Return a consultation with its result so far. Raises: NotFound."""
    with database.reading() as connection:
        return _build_views(connection, [_find(connection, query.consultation_id)])[0]


def list_answers(
    database: Database, principal: Principal, query: ListConsultationAnswers
) -> views.ConsultationAnswers:
    """Return the answers that the caller may see.

    A resident sees their own answer. Staff see which households have answered, but see the chosen option only
    if the answer was collected at the door.

    Raises: NotFound, Forbidden.
    """
    with database.reading() as connection:
        found = _find(connection, query.consultation_id)
        roles = (Role.COMMITTEE, Role.CLERK, Role.GRID_WORKER, Role.RESIDENT)
        # Residents and grid workers see only their own, which a reorganisation may have moved elsewhere.
        sees_all = principal.has(Role.COMMITTEE, Role.CLERK)
        by = authorize_actor(principal, *roles, community=found.community if sees_all else None)
        answers = Answers.read(connection, _ANSWERS, {"id": found.id})
    if by.role is Role.RESIDENT:
        answers = [each for each in answers if each.by == by.account_id]
    if by.role is Role.GRID_WORKER:
        answers = [each for each in answers if each.grid in principal.grids]
    items = (
        views.ConsultationAnswer(
            household=each.household,
            option=each.option if each.at_door or each.by == by.account_id else None,
            at_door=each.at_door,
        )
        for each in answers
    )
    return views.ConsultationAnswers(items=tuple(items))


def _find(connection: Connection, consultation_id: UUID) -> Consultation:
    found = Consultations.find(connection, [consultation_id]).get(consultation_id)
    if found is None:
        raise NotFound
    return found


def _build_views(connection: Connection, found: Sequence[Consultation]) -> tuple[views.ConsultationView, ...]:
    chosen, at_door = Counter[tuple[UUID, int]](), Counter[UUID]()
    for key, option, count, entered in connection.execute(_COUNTS, {"ids": [each.id for each in found]}):
        chosen[key, option] = count
        at_door[key] += entered
    now = cell_now(connection)
    return tuple(
        views.ConsultationView(
            consultation_id=each.id,
            state=each.compute_state(now),
            options=tuple(
                views.ConsultationOption(text=text, households=chosen[each.id, number])
                for number, text in enumerate(each.options)
            ),
            at_door=at_door[each.id],
            **{name: getattr(each, name) for name in _ALIKE},
        )
        for each in found
    )


QUERIES = (
    answer_anyone(ListConsultations, list_consultations),
    answer_anyone(GetConsultation, get_consultation),
    answer(ListConsultationAnswers, list_answers),
)
