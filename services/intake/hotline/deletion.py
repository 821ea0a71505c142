"""Blacks out a deleted person's names and numbers in answered questions and historical cases."""

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data import bulk
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.intake.views.hotline import HistoricalCase
from services.blackout import black_out
from services.intake.deleted_persons import (
    MAX_MENTIONS,
    add_stated_wording,
    list_accounts,
    list_distinct_names,
)
from services.intake.hotline import history
from services.intake.hotline.questions import Questions
from services.intake.search.terms import list_index_keys, normalise

_QUESTIONS = """
WHERE caller = ANY(%(accounts)s::uuid[]) OR replace(words, ' ', '') LIKE ANY(%(patterns)s::text[])
ORDER BY question_id FOR UPDATE
"""
_PAST = history.history.c
_HISTORICAL = (
    sa.select(_PAST["key"], *(_PAST[name] for name in HistoricalCase.__struct_fields__))
    .where(_PAST["keys"].contains(sa.bindparam("keys")), ~_PAST.confidential)
    .where(sa.or_(_PAST.community.is_(None), _PAST.community == sa.bindparam("community")))
    .order_by(_PAST["key"])
    .limit(sa.bindparam("limit"))
    .with_for_update()
)


def erase_in_questions(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Black out the person's own questions, and those that contain one of their numbers."""
    known = person.wording or Wording()
    store = uow.store(Questions)
    accounts = list_accounts(person)
    patterns = [f"%{each.lower()}%" for each in known.numbers]
    for each in store.lock_where(_QUESTIONS, {"accounts": accounts, "patterns": patterns}):
        wording = add_stated_wording(known, each.text) if each.caller in accounts else known
        text, answer = black_out(each.text, wording), black_out(each.answer, wording)
        store.put(
            each.question_id, replace(each, text=text, answer=answer, words=normalise(f"{text} {answer}"))
        )


def erase_in_history(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Black out names in historical cases. Their numbers were already masked by the import."""
    connection = uow.connection
    known = person.wording or Wording()
    for name in list_distinct_names(person, known):
        params = {
            "keys": list_index_keys(normalise(name)),
            "community": person.community,
            "limit": MAX_MENTIONS + 1,
        }
        rows = []
        for row in connection.execute(_HISTORICAL, params).mappings().all():
            texts = {each: black_out(row[each], known) for each in ("text", "address", "result")}
            case = msgspec.convert(
                {each: row[each] for each in HistoricalCase.__struct_fields__} | texts, HistoricalCase
            )
            rows.append(history.build_row(case) | {"key": row["key"]})
        if 0 < len(rows) <= MAX_MENTIONS:
            bulk.update(connection, history.history, rows, key=("key",))
