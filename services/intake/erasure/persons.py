"""Finds a deleted person's name and numbers in cases, and has the other features erase them too."""

from collections.abc import Iterator
from datetime import datetime
from uuid import uuid5

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data import bulk
from chassis.data.engine import Database
from chassis.data.sql import Query, equals, equals_any, inline
from chassis.data.timeouts import allow_scans
from chassis.masking import find_numbers
from chassis.processing.queries import answer_system
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.intake.erasure_queries import ErasePerson
from contracts.intake.views.erasure import ErasureCause
from services.intake.case.lists.conditions import contains
from services.intake.case.lists.search_conditions import KEYS
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.queries.own_reports import NAMES_ANOTHER
from services.intake.case.store import reads
from services.intake.case.store.repository import CaseStore
from services.intake.deleted_persons import (
    MAX_MENTIONS,
    add_stated_wording,
    list_accounts,
    list_distinct_names,
)
from services.intake.erasure.queue import Erasure, ErasureStore, erasures, may_accuse
from services.intake.hooks import ERASE_MENTIONS
from services.intake.search.terms import list_index_keys, normalise, to_address_key

_OWN = "WHERE reporter_id = ANY(%(accounts)s::uuid[]) OR submitter_id = ANY(%(accounts)s::uuid[])"
_NAMED = CaseStore.select().where(NAMES_ANOTHER)
c, _INDEX = tables.cases.c, tables.words.c


def erase_person(database: Database, context: Context, query: ErasePerson) -> bool:
    """Queue the erasures for a deleted person; return whether some must wait for an open case to end.

    Erasure in the person's own open cases is postponed, so that a deletion cannot remove text from a running
    inquiry. Erasure in other people's open dangers is postponed too.
    """
    person = query.person
    known = query.person.wording or Wording()
    with database.writing(context) as uow, allow_scans(uow.connection):
        own = CaseStore.read(uow.connection, _OWN, {"accounts": list_accounts(person)})
        named = CaseStore.fetch(uow.connection, _NAMED, {"accounts": list_accounts(person)})
        named = [each for each in named if not may_accuse(each)]
        others = [
            each
            for each in _find_mentions(uow.connection, person, known)
            if not (may_accuse(each) or each in named)
        ]
        due = [(each, _find_own_wording(uow.connection, each, known)) for each in own if _is_settled(each)]
        if person.community:
            due += [(each, known) for each in others if _is_settled(each) or not each.danger.is_active]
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
        rows += [
            ErasureStore.to_row(each) for case in own for each in _list_paper_erasures(case, person, uow.now)
        ]
        bulk.insert(uow.connection, erasures, rows, on_conflict="ON CONFLICT DO NOTHING")
        for erase_mentions in ERASE_MENTIONS.collect():
            erase_mentions(person, uow)
    return len(due) < len(own) + len(named) + len(others)


def _list_paper_erasures(case: Case, person: DeletedPerson, now: datetime) -> list[Erasure]:
    """Return an erasure for each photo of a deleted applicant's papers, once the application has ended."""
    if not (case.has_papers and _is_settled(case) and case.report.reporter_id in list_accounts(person)):
        return []
    return [
        Erasure(
            erasure_id=uuid5(person.person_id, f"{case.case_id} {file.media_id}"),
            case_id=case.case_id,
            cause=ErasureCause.PERSON_DELETED,
            at=now,
            media_id=file.media_id,
        )
        for file in case.report_files
    ]


def _is_settled(case: Case) -> bool:
    return case.ending.closed_at is not None or case.ending.aside_at is not None


def _find_own_wording(connection: Connection, case: Case, known: Wording) -> Wording:
    """Return the names and numbers to black out in a case that the deleted person reported."""
    steps = (
        each for each in reads.load_timeline(connection, case.case_id) if case.is_reported_by(each.actor)
    )
    later = (each.detail.get(key, "") for each in steps for key in ("answer", "reason", "text"))
    found = add_stated_wording(
        known, "。".join((case.report.text, case.place.address, *case.report.later_words, *later))
    )
    if case.redaction is None:
        return found
    # If somebody else's number vanished from what local staff read, they would know whose report it is.
    passed_on = set(find_numbers(case.redaction.text)) - set(known.numbers)
    return replace(found, numbers=tuple(each for each in found.numbers if each not in passed_on))


def _find_mentions(connection: Connection, person: DeletedPerson, known: Wording) -> Iterator[Case]:
    """Yield other people's cases that contain one of the person's numbers or the person's name.

    The name is searched for only in the person's own community.
    """
    is_own = equals_any(c.reporter_id, list_accounts(person))
    of_others = CaseStore.select().where(c.reported_at <= person.deleted_at, is_own.is_not(sa.true()))
    of_others = of_others.limit(MAX_MENTIONS + 1)
    in_community = of_others.where(equals(c.community, person.community))
    spoken = sa.func.jsonb_path_query_array(c.documents, inline("$[*].transcript"))
    texts = sa.func.concat(c.text, c.address, c.answer, c.additions, spoken)
    for term in (*list_distinct_names(person, known), *known.numbers):
        found = CaseStore.fetch(connection, in_community.where(contains(texts, term)))
        if term in known.numbers:
            found += CaseStore.fetch(connection, of_others.where(c.case_id.in_(_select_with_number(term))))
        if len({each.case_id for each in found}) <= MAX_MENTIONS:
            yield from found


def _select_with_number(number: str) -> Query:
    """Select the ids of the cases whose text or address has a number, through the search index."""
    # However a number is grouped, its last four digits stand together.
    keys = list_index_keys(normalise(number[-4:]))
    unspaced = sa.func.replace(_INDEX.text + _INDEX.address, inline(" "), inline(""))
    return sa.select(_INDEX.case_id).where(
        sa.or_(KEYS.contains(keys), KEYS.contains([*map(to_address_key, keys)])),
        contains(unspaced, number.lower()),
    )


QUERIES = (answer_system(ErasePerson, erase_person),)
