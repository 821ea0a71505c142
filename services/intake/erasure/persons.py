"""Finds a deleted person's name and numbers in cases, answered questions and historical cases."""

import re
from collections.abc import Iterator
from uuid import UUID, uuid5

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data import bulk
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.masking import find_numbers
from chassis.processing.queries import answer_system
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.intake.erasure_queries import ErasePerson
from contracts.intake.views.erasure import ErasureCause
from contracts.intake.views.hotline import HistoricalCase
from services.blackout import blacked_out
from services.intake.case import reads
from services.intake.case.case import Case
from services.intake.case.erasures import Erasure, ErasureStore, erasures, may_accuse
from services.intake.case.lists.own_reports import NAMES_ANOTHER
from services.intake.case.repository import CaseStore
from services.intake.case.search.terms import keys_of, normalise, place_key
from services.intake.hotline import history
from services.intake.hotline.questions import Questions

# A shorter name, such as 文明, is often an ordinary word.
_DISTINCT_NAME = 3
# What more reports of other people contain is a common word or an office's number. Without this limit, staff
# could erase any word by registering and deleting somebody of that name.
MOST_MENTIONS = 20
_INTRODUCED = re.compile(
    r"(?:我叫(?![了过他她你人来])|(?:来电人|反映人|联系人)[:：]\s*)([一-鿿]{2,4})(?![一-鿿])"
)

_OWN = "WHERE reporter_id = ANY(%(accounts)s::uuid[])"
_NAMED = f"WHERE {NAMES_ANOTHER}"
_OF_OTHERS = """
AND reported_at <= %(deleted_at)s AND NOT coalesce(reporter_id = ANY(%(accounts)s::uuid[]), false)
LIMIT %(limit)s
"""
_IN_COMMUNITY = f"""
WHERE community = %(community)s AND strpos(concat(text, address, answer, additions), %(term)s) > 0
{_OF_OTHERS}
"""
_WITH_NUMBER = f"""
WHERE case_id IN (
    SELECT case_id FROM case_words AS w WHERE (keys @> %(keys)s::text[] OR keys @> %(place_keys)s::text[])
    AND strpos(replace(w.text || w.address, ' ', ''), %(term)s) > 0
) {_OF_OTHERS}
"""  # noqa: S608 - constants
_QUESTIONS = """
WHERE caller = ANY(%(accounts)s::uuid[]) OR replace(words, ' ', '') LIKE ANY(%(patterns)s::text[])
ORDER BY question_id FOR UPDATE
"""
_HISTORICAL = sa.text(f"""
SELECT key, {", ".join(HistoricalCase.__struct_fields__)} FROM historical_case
WHERE keys @> CAST(:keys AS text[]) AND (community IS NULL OR community = :community) AND NOT confidential
ORDER BY key LIMIT :limit FOR UPDATE
""")  # noqa: S608 - constants


def erase_person(database: Database, context: Context, query: ErasePerson) -> bool:
    """Queue the erasures for a deleted person; return whether an open case has to be settled first.

    Their own open case waits, so that no deletion takes words from an inquiry; so does anybody's danger.
    """
    person, known = query.person, query.person.wording or Wording()
    with database.writing(context) as uow:
        own = CaseStore.read(uow.connection, _OWN, {"accounts": _accounts(person)})
        named = CaseStore.read(uow.connection, _NAMED, {"accounts": _accounts(person)})
        named = [each for each in named if not may_accuse(each)]
        others = [
            each
            for each in _mentions(uow.connection, person, known)
            if not (may_accuse(each) or each in named)
        ]
        due = [(each, _own_wording(uow.connection, each, known)) for each in own if _is_settled(each)]
        if person.community:
            due += [(each, known) for each in others if _is_settled(each) or not each.danger]
        else:
            # No staff have checked a guest, who may be the one whose number is on an illegal poster.
            due += [(each, Wording(numbers=known.numbers)) for each in others if _is_settled(each)]
        due += [(each, known) for each in named if _is_settled(each)]
        rows = [
            ErasureStore.to_row(
                Erasure(
                    erasure_id=uuid5(person.person_id, str(case.case_id)),
                    case_id=case.case_id,
                    cause=ErasureCause.PERSON_DELETED,
                    at=uow.now,
                    wording=wording,
                )
            )
            for case, wording in due
        ]
        bulk.insert(uow.connection, erasures, rows, on_conflict="ON CONFLICT DO NOTHING")
        _erase_in_questions(person, known, uow)
        _erase_in_history(uow.connection, person, known)
    return len(due) < len(own) + len(named) + len(others)


def _accounts(person: DeletedPerson) -> list[UUID]:
    return [person.person_id, *person.callers]


def _is_settled(case: Case) -> bool:
    return case.closed_at is not None or case.aside_at is not None


def _with_stated(known: Wording, said: str) -> Wording:
    """Add the numbers in somebody's own words, and the name by which they introduce themselves."""
    return Wording(
        passages=(*known.passages, *_INTRODUCED.findall(said)), numbers=(*known.numbers, *find_numbers(said))
    )


def _own_wording(connection: Connection, case: Case, known: Wording) -> Wording:
    steps = (each for each in reads.timeline_of(connection, case.case_id) if case.is_reported_by(each.actor))
    later = (each.detail.get(key, "") for each in steps for key in ("answer", "reason", "text"))
    found = _with_stated(known, "。".join((case.text, case.address, *case.later_words, *later)))
    if case.redaction is None:
        return found
    # If somebody else's number vanished from what local staff read, they would know whose report it is.
    passed_on = set(find_numbers(case.redaction.text)) - set(known.numbers)
    return replace(found, numbers=tuple(each for each in found.numbers if each not in passed_on))


def _distinct_names(person: DeletedPerson, known: Wording) -> list[str]:
    """Return the names that are looked for in other people's words. Nobody has checked a guest's."""
    return [each for each in known.passages if person.community and len(each) >= _DISTINCT_NAME]


def _mentions(connection: Connection, person: DeletedPerson, known: Wording) -> Iterator[Case]:
    """Yield other people's cases with one of the numbers, and those of the community with the name."""
    given = {
        "accounts": _accounts(person),
        "community": person.community,
        "deleted_at": person.deleted_at,
        "limit": MOST_MENTIONS + 1,
    }
    for term in (*_distinct_names(person, known), *known.numbers):
        found = CaseStore.read(connection, _IN_COMMUNITY, {**given, "term": term})
        if term in known.numbers:
            # However a number is grouped, its last four digits stand together.
            keys = keys_of(normalise(term[-4:]))
            by_index = {"term": term.lower(), "keys": keys, "place_keys": [*map(place_key, keys)]}
            found += CaseStore.read(connection, _WITH_NUMBER, {**given, **by_index})
        if len({each.case_id for each in found}) <= MOST_MENTIONS:
            yield from found


def _erase_in_questions(person: DeletedPerson, known: Wording, uow: UnitOfWork) -> None:
    store, accounts = uow.store(Questions), _accounts(person)
    patterns = [f"%{each.lower()}%" for each in known.numbers]
    for each in store.lock_where(_QUESTIONS, {"accounts": accounts, "patterns": patterns}):
        wording = _with_stated(known, each.text) if each.caller in accounts else known
        text, answer = blacked_out(each.text, wording), blacked_out(each.answer, wording)
        store.put(
            each.question_id, replace(each, text=text, answer=answer, words=normalise(f"{text} {answer}"))
        )


def _erase_in_history(connection: Connection, person: DeletedPerson, known: Wording) -> None:
    """Black out names in historical cases, whose numbers the import has masked."""
    for name in _distinct_names(person, known):
        given = {"keys": keys_of(normalise(name)), "community": person.community, "limit": MOST_MENTIONS + 1}
        rows = []
        for row in connection.execute(_HISTORICAL, given).mappings().all():
            texts = {each: blacked_out(row[each], known) for each in ("text", "address", "result")}
            case = msgspec.convert({each: row[each] for each in row if each != "key"} | texts, HistoricalCase)
            rows.append(history.row_of(case) | {"key": row["key"]})
        if 0 < len(rows) <= MOST_MENTIONS:
            bulk.update(connection, history.history, rows, key=("key",))


QUERIES = (answer_system(ErasePerson, erase_person),)
