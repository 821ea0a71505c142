"""历史案件: the closed cases of a previous system.

They have a table of their own and cause no events, so nothing dispatches, seals or counts them.
"""

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.data import bulk
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import match_both_scripts
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from chassis.yielding import iter_yielding
from contracts.categories import Purpose
from contracts.intake.commands.hotline import AddHistory, RemoveHistory
from contracts.intake.hotline_queries import FindHistory, ListHistoryImports
from contracts.intake.views.hotline import (
    HistoricalCase,
    HistoricalCases,
    HistoryImport,
    HistoryImports,
    HistoryReceipt,
    normalise_ticket_number,
)
from contracts.procedures import PROCEDURES, UNRESTRICTED, Procedure
from contracts.vocabulary import Role
from services.intake.case.access.authority import get_location_visibility
from services.intake.hotline.private_subjects import PRIVATE_SUBJECT
from services.intake.reference.meanings import FIRST_MEANING, index_meanings
from services.intake.reference.repository import CategoryStore
from services.intake.search.terms import list_index_keys, normalise, parse_search
from services.visibility import get_visibility

MAX_RESULTS = 50
metadata = sa.MetaData()

history = sa.Table(
    "historical_case",
    metadata,
    sa.Column("key", sa.Text, primary_key=True),
    sa.Column("import_id", sa.UUID, nullable=False),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("address", sa.Text, nullable=False),
    sa.Column("community", sa.Text),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("category_code", sa.Text),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
    sa.Column("lead", sa.Text),
    sa.Column("result", sa.Text, nullable=False),
    sa.Column("reported_on", sa.Date),
    sa.Column("closed_on", sa.Date),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("words", sa.Text, nullable=False),
    sa.Column("address_words", sa.Text, nullable=False),
    sa.Column("keys", ARRAY(sa.Text), nullable=False),
)

_KNOWN = sa.text("SELECT key FROM historical_case WHERE key = ANY(:keys)")
_COUNT = sa.text("""
INSERT INTO history_import (import_id, at, by, cases) VALUES (:import_id, :now, :by, :cases)
ON CONFLICT (import_id) DO UPDATE SET cases = history_import.cases + EXCLUDED.cases
""")
_MARK_REMOVED = sa.text(
    "UPDATE history_import SET removed_at = coalesce(removed_at, :now), "
    "removed_by = coalesce(removed_by, :by) WHERE import_id = :import_id"
)
_REMOVE = sa.text("DELETE FROM historical_case WHERE import_id = :import_id")
_IMPORTS = sa.text("SELECT import_id, at, cases, removed_at FROM history_import ORDER BY at DESC LIMIT 200")
_PRIVATE_PROCEDURES = [
    str(name) for name, rules in PROCEDURES.items() if not rules.public and name is not Procedure.APPLICATION
]
_PRIVATE_PURPOSES = [str(each) for each in (Purpose.VIOLENCE, Purpose.RESCUE, Purpose.WATCH_ALARM)]
_FOUND = sa.text("""
SELECT number, text, CASE WHEN :exactly THEN address ELSE '' END AS address, community, category, department,
    result, reported_on, closed_on, confidential, category_code, lead
FROM historical_case
WHERE keys @> CAST(:keys AS text[])
AND words || CASE WHEN :exactly THEN ' ' || address_words ELSE '' END LIKE ALL(CAST(:patterns AS text[]))
AND (:district OR community = ANY(CAST(:communities AS text[]))) AND (:confidential OR NOT confidential)
AND (NOT :without_private OR key = :number OR NOT confidential AND category !~ :subject AND NOT EXISTS (
    SELECT FROM categories WHERE code = category_code
    AND (traits ->> 'procedure' = ANY(:private) OR traits -> 'purposes' ?| :purposes)
))
ORDER BY reported_on DESC NULLS LAST, key DESC LIMIT :limit
""")


def add_cases(command: AddHistory, uow: UnitOfWork) -> HistoryReceipt:
    """Add the cases whose numbers are new. Raises: Forbidden."""
    _check_operator(uow.principal)
    by_key = {normalise_ticket_number(each.number): each for each in reversed(command.cases)}
    known = set(uow.connection.scalars(_KNOWN, {"keys": list(by_key)}))
    named = CategoryStore.find(uow.connection, {each.category_code or "" for each in command.cases})
    meanings = index_meanings(named.values())
    rows = [
        build_row(each)
        | {"key": key, "import_id": command.import_id}
        | {"meaning": meanings.get(each.category_code or "", FIRST_MEANING)}
        for key, each in iter_yielding(by_key.items())
        if key not in known
    ]
    if rows:
        bulk.insert(uow.connection, history, rows)
        count = {"import_id": command.import_id, "cases": len(rows), "by": require_account_id(uow.principal)}
        uow.connection.execute(_COUNT, count | {"now": uow.now})
    return HistoryReceipt(cases=len(rows))


def build_row(case: HistoricalCase) -> dict[str, object]:
    """Return the columns of a case, with its search index."""
    words = normalise(f"{case.number} {case.text} {case.category} {case.department}")
    address = normalise(case.address)
    index = {"words": words, "address_words": address, "keys": list_index_keys(f"{words} {address}")}
    return msgspec.structs.asdict(case) | index


def remove_import(command: RemoveHistory, uow: UnitOfWork) -> HistoryReceipt:
    """Delete the cases that one imported file has added. Raises: Forbidden, NotFound."""
    _check_operator(uow.principal)
    params = {"import_id": command.import_id, "now": uow.now, "by": require_account_id(uow.principal)}
    if not uow.connection.execute(_MARK_REMOVED, params).rowcount:
        raise NotFound
    return HistoryReceipt(cases=uow.connection.execute(_REMOVE, params).rowcount)


def list_imports(database: Database, principal: Principal, _query: ListHistoryImports) -> HistoryImports:
    """Return the imported files. Raises: Forbidden."""
    _check_operator(principal)
    with database.reading() as connection:
        return HistoryImports(
            items=tuple(HistoryImport(**row) for row in connection.execute(_IMPORTS).mappings())
        )


def search_history(database: Database, principal: Principal, query: FindHistory) -> HistoricalCases:
    """Search the historical cases that the caller may see, under the same rules as for present ones.

    The hotline searches the whole district. Raises: Forbidden, Invalid.
    """
    readers = UNRESTRICTED.rules.reads
    sees = get_visibility(principal).narrow_to(readers)
    places = get_location_visibility(principal)
    if not (sees.district or sees.calls or sees.community):
        raise Forbidden
    terms = parse_search(query.q)
    params = {
        "keys": list(terms.keys),
        "patterns": [f"%{word}%" for word in terms.words],
        "district": sees.district or sees.calls,
        "communities": list(principal.communities) if sees.community else [],
        "confidential": sees.confidential,
        "exactly": places.district or places.calls or (places.community is not None and not sees.district),
        "without_private": query.without_private,
        "number": normalise_ticket_number(query.q),
        "private": _PRIVATE_PROCEDURES,
        "purposes": _PRIVATE_PURPOSES,
        "subject": match_both_scripts(PRIVATE_SUBJECT),
        "limit": MAX_RESULTS,
    }
    with database.reading() as connection:
        return HistoricalCases(
            items=tuple(HistoricalCase(**row) for row in connection.execute(_FOUND, params).mappings())
        )


def _check_operator(principal: Principal) -> None:
    if not principal.has(Role.OPERATOR):
        raise Forbidden


COMMANDS = (command(AddHistory, add_cases), command(RemoveHistory, remove_import))
QUERIES = (answer(FindHistory, search_history), answer(ListHistoryImports, list_imports))
