"""Asks the service centre for a household's new head, and for the heirs of an owner who has died.

A question is an update that the register hands in itself, and that the clerk completes or declines.
"""

from collections.abc import Sequence
from datetime import date, timedelta
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.changes import Change
from contracts.envelope import uuid7
from contracts.intake.erasure import DeletedPerson
from contracts.registry.events import UpdateNews
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import UpdateDetails, UpdateState
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.hooks import PersonChange
from services.registry.residents.people.repository import PersonStore
from services.registry.updates.news import open_update, publish
from services.registry.updates.repository import RegisterUpdates
from services.registry.updates.update import REGISTER, RegisterUpdate, Replaced

# An upgrade brings in the departures of many years. Older ones are asked about without a message.
_NEWS_FOR = timedelta(days=90)
_OPEN = "WHERE settled_at IS NULL AND submitted_by = %(register)s ORDER BY update_id FOR UPDATE"
_OPEN_NEARBY = """
WHERE settled_at IS NULL AND submitted_by = %(register)s AND (
    person_id = ANY(%(ids)s::uuid[])
    OR building = ANY(ARRAY(SELECT place_above(home, 'building') FROM unnest(%(homes)s::text[]) AS home))
) ORDER BY update_id FOR UPDATE
"""
_LONG_HEADLESS = sa.text("""
SELECT household FROM residence WHERE person_id = ANY(:ids) AND relation = 'head'
GROUP BY household HAVING max(valid_to) < :day
""")
_HEADLESS = sa.text("""
SELECT household FROM residence WHERE household = ANY(:households) AND valid_to IS NULL
GROUP BY household HAVING NOT bool_or(relation = 'head')
""")
# A head who moves on the day of their arrival leaves no residence behind, but is a head at the new home.
_HEADS = sa.text("SELECT DISTINCT person_id FROM residence WHERE person_id = ANY(:ids) AND relation = 'head'")
_HEADED = sa.text("""
SELECT household FROM residence head WHERE person_id = :id AND relation = 'head' AND valid_to IS NULL
AND EXISTS (SELECT FROM residence WHERE household = head.household AND person_id <> :id AND valid_to IS NULL)
""")
_ESTATES = sa.text("""
SELECT person_id, unit_id, place, greatest(died_on, o.valid_from) AS day
FROM ownership o JOIN property_unit u USING (unit_id) JOIN person USING (person_id)
WHERE person_id = ANY(:ids) AND o.valid_to IS NULL AND u.valid_to IS NULL AND died_on IS NOT NULL
""")


def ask_about_changes(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Ask the clerks for a new head or heir after deaths and moves; withdraw questions that are answered."""
    ids = [each.person_id for each in changes]
    homes = [home.household for each in changes for home in (each.before, each.after) if home]
    nearby = uow.store(RegisterUpdates).lock_where(
        _OPEN_NEARBY, {"register": REGISTER, "ids": ids, "homes": homes}
    )
    asked = {_identify(each.content.details) for each in _withdraw_answered(nearby, uow)}
    heads = set(uow.connection.scalars(_HEADS, {"ids": ids}))
    left = [each.before.household for each in changes if each.before and each.person_id in heads]
    questions = [
        _build_head_question(each, uow) for each in uow.connection.scalars(_HEADLESS, {"households": left})
    ]
    deceased = [each.person_id for each in changes if each.change is Change.DEATH]
    estates = uow.connection.execute(_ESTATES, {"ids": deceased}).all()
    questions += [
        _build_heir_question(row.person_id, row.unit_id, row.place, row.day, uow) for row in estates
    ]
    long_ago = to_local_day(uow.now) - _NEWS_FOR
    long_headless = set(uow.connection.scalars(_LONG_HEADLESS, {"ids": ids, "day": long_ago}))
    for each in questions:
        if _identify(each) not in asked:
            is_old = each.household in long_headless if each.kind is Kind.NEW_HEAD else each.on < long_ago
            _ask(each, uow, quietly=is_old)


def ask_for_deleted_head(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Ask for a new head if a person who is being deleted leaves others behind."""
    for household in uow.connection.scalars(_HEADED, {"id": person.person_id}).all():
        _ask(_build_head_question(household, uow), uow)


def ask_again(undone: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Ask once more if an undone update leaves a household without a head, or a flat to the deceased."""
    if undone.kind is Kind.NEW_HEAD and Relation.HEAD not in replaced.relations.values():
        _ask(_build_head_question(undone.household, uow), uow)
    if replaced.transfer is None:
        return
    for each in replaced.transfer.ended:
        person = None if each.person_id is None else uow.store(PersonStore).get(each.person_id)
        if person is not None and person.died_on is not None:
            day = max(person.died_on, each.valid_from)
            _ask(_build_heir_question(person.person_id, each.unit_id, undone.household, day, uow), uow)


def close_answered(database: Database) -> None:
    """Withdraw the questions that a correction, an import or another update has answered."""
    with database.writing(Context.for_system()) as uow:
        _withdraw_answered(uow.store(RegisterUpdates).lock_where(_OPEN, {"register": REGISTER}), uow)


def _withdraw_answered(locked: Sequence[RegisterUpdate], uow: UnitOfWork) -> list[RegisterUpdate]:
    """Withdraw the questions that no longer arise or are asked twice, and return the others."""
    store = uow.store(RegisterUpdates)
    waiting = [each for each in locked if each.settled_at is None]
    if not waiting:
        return []
    homes = uow.connection.scalars(
        _HEADLESS, {"households": [each.content.details.household for each in waiting]}
    )
    unanswered: set[tuple[object, ...]] = {(each, None, None) for each in homes}
    estates = uow.connection.execute(
        _ESTATES, {"ids": [each.person_id for each in waiting if each.person_id]}
    )
    unanswered |= {(row.place, row.person_id, row.unit_id) for row in estates}
    still_open = []
    for each in waiting:
        if (key := _identify(each.content.details)) in unanswered:
            unanswered.remove(key)
            still_open.append(each)
        else:
            store.put(each.update_id, replace(each, state=UpdateState.WITHDRAWN, settled_at=uow.now))
    return still_open


def _identify(question: UpdateDetails) -> tuple[object, ...]:
    return question.household, question.person_id, question.unit_id


def _build_head_question(household: str, uow: UnitOfWork) -> UpdateDetails:
    return UpdateDetails(kind=Kind.NEW_HEAD, household=household, on=to_local_day(uow.now))


def _build_heir_question(
    person_id: UUID, unit_id: UUID, place: str, day: date, uow: UnitOfWork
) -> UpdateDetails:
    person = uow.store(PersonStore).get(person_id)
    assert person is not None, "an ownership refers to them"
    return UpdateDetails(
        kind=Kind.INHERITANCE, household=place, on=day, person_id=person_id, name=person.name, unit_id=unit_id
    )


def _ask(details: UpdateDetails, uow: UnitOfWork, *, quietly: bool = False) -> None:
    question = open_update(uuid7(), details, uow, by=REGISTER)
    if quietly:
        question = replace(question, reminded_at=uow.now)
    else:
        publish(question, UpdateNews.ASKED, uow)
    uow.store(RegisterUpdates).put(question.update_id, question)
