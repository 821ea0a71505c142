"""Finds what has been done since an import with the persons, units and places that it wrote."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.registry.views.import_undo import KeptReason
from services.registry.residents.imports.undo.entry import BY_FILE, BY_UNDO
from services.registry.residents.imports.undo.repository import select_for

# The author of the updates that the register raises by itself, which are nobody's act.
_REGISTER = UUID(int=0)
# The first reason is the one that is shown. A confidential entry gets the reason that many things share, so
# that the list does not tell who has confided in somebody.
_PERSONS = sa.text(r"""
WITH named (person_id, rank, reason) AS (
    SELECT account_id, 1, 'signed_in' FROM account
    UNION ALL SELECT person_id, 2, 'on_roll' FROM roll_elector
    UNION ALL SELECT person_id, 2, 'on_roll' FROM roll_ruling
    UNION ALL SELECT person_id, 3, 'visited' FROM diary_entry WHERE confidential IS NOT TRUE
    UNION ALL SELECT person_id, 3, 'visited' FROM commitment WHERE confidential IS NOT TRUE
    UNION ALL SELECT person_id, 3, 'visited' FROM canvass_target WHERE is_done OR is_not_home
    UNION ALL SELECT person_id, 4, 'edited' FROM person_correction WHERE reason <> ALL(:own_reasons)
    UNION ALL SELECT person_id, 5, 'in_use' FROM diary_entry
    UNION ALL SELECT person_id, 5, 'in_use' FROM diary_version
    UNION ALL SELECT person_id, 5, 'in_use' FROM commitment
    UNION ALL SELECT person_id, 5, 'in_use' FROM data_request
    UNION ALL SELECT person_id, 5, 'in_use' FROM party_offer
    UNION ALL SELECT person_id, 5, 'in_use' FROM team_member
    UNION ALL SELECT person_id, 5, 'in_use' FROM volunteer_service
    UNION ALL SELECT person_id, 5, 'in_use' FROM service_approval
    UNION ALL SELECT person_id, 5, 'in_use' FROM register_update WHERE submitted_by <> :register
    UNION ALL SELECT person_id, 5, 'in_use' FROM phone_change WHERE confirmed_by IS NOT NULL
    UNION ALL SELECT person_id, 5, 'in_use' FROM person WHERE is_named_elsewhere
    UNION ALL SELECT account_id, 5, 'in_use' FROM party_secretary
)
SELECT DISTINCT ON (person_id) person_id, reason FROM named
WHERE person_id = ANY(:ids) ORDER BY person_id, rank
""")
# These hold people's ids inside documents.
_LISTED = sa.text("""
SELECT DISTINCT CAST(found[1] AS uuid) FROM (
    SELECT terms::text || coalesce(supervisors::text, '') FROM committee
    UNION ALL SELECT members::text FROM election_committee
    UNION ALL SELECT helpers::text FROM commitment WHERE helpers::text LIKE '%-%'
) AS documents (text), regexp_matches(text, '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'g') AS found
""")
_VISITED_HOMES = sa.text("""
SELECT household, CASE WHEN bool_and(confidential IS TRUE) THEN 'in_use' ELSE 'visited' END FROM (
    SELECT household, confidential FROM diary_entry WHERE person_id IS NULL AND at >= :since
    UNION ALL SELECT household, confidential FROM commitment WHERE person_id IS NULL AND made_at >= :since
    UNION ALL SELECT household, false FROM canvass_target JOIN canvass USING (canvass_id)
    WHERE is_done AND started_at >= :since
) AS visits WHERE household = ANY(:ids) GROUP BY household
""")
_ON_ROLLS = sa.text("""
SELECT person_id FROM roll_elector JOIN roll USING (roll_id) WHERE answered_at >= :since
UNION SELECT unnest(organisations) FROM roll_listing JOIN roll USING (roll_id) WHERE answered_at >= :since
""")
_CONFIRMED_PHONES = sa.text("""
SELECT DISTINCT person_id FROM phone_change
WHERE person_id = ANY(:ids) AND confirmed_by IS NOT NULL AND changed_at = :since
""")
_IN_LATER_IMPORTS = sa.text("""
SELECT DISTINCT person_id FROM import_entry
WHERE person_id = ANY(:ids) AND import_id <> :import_id AND imported_at >= :since
""")
# A check that merely lists a home is no use of it.
_PLACES = sa.text("""
WITH reached AS (
    SELECT household, building FROM canvass_target
    WHERE is_done OR is_not_home OR report_id IS NOT NULL OR premises IS NOT NULL
)
SELECT DISTINCT code FROM (
    SELECT household FROM diary_entry UNION ALL SELECT household FROM diary_version
    UNION ALL SELECT household FROM commitment
    UNION ALL SELECT household FROM reached UNION ALL SELECT building FROM reached
    UNION ALL SELECT building FROM register_update WHERE submitted_by <> :register
    UNION ALL SELECT paused_household FROM register_update
    UNION ALL SELECT doorway FROM service_card UNION ALL SELECT place FROM party_link
    UNION ALL SELECT home FROM party_offer UNION ALL SELECT code FROM place_outline
    UNION ALL SELECT code FROM reference_version WHERE kind = 'place'
    UNION ALL SELECT successor FROM place
    UNION ALL SELECT place FROM roll UNION ALL SELECT unnest(places) FROM roll
    UNION ALL SELECT jsonb_array_elements_text(places) FROM announcement
) AS named (code) WHERE code = ANY(:ids)
""")
_LAST_PARTS = sa.text(
    "SELECT min(building) FROM canvass_part GROUP BY canvass_id HAVING bool_and(building = ANY(:buildings))"
)


def find_used_persons(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, KeptReason]:
    """Return those persons whom another record names, with the reason."""
    if not person_ids:
        return {}
    rows = select_for(connection, _PERSONS, person_ids, own_reasons=[BY_FILE, BY_UNDO], register=_REGISTER)
    listed = dict.fromkeys(connection.scalars(_LISTED), KeptReason.IN_USE)
    return listed | {person_id: KeptReason(reason) for person_id, reason in rows}


def find_visited_homes(
    connection: Connection, homes: Collection[str], since: datetime
) -> dict[str, KeptReason]:
    """Return the homes that were visited as a whole since an import, with the reason to show."""
    return {home: KeptReason(why) for home, why in select_for(connection, _VISITED_HOMES, homes, since=since)}


def list_on_rolls(connection: Connection, since: datetime) -> set[UUID]:
    """Return the persons and organisations on the rolls that were drawn up since an import."""
    return set(connection.scalars(_ON_ROLLS, {"since": since}))


def find_confirmed_phones(connection: Connection, person_ids: Collection[UUID], at: datetime) -> set[UUID]:
    """Return the persons whose phone, as an import entered it at this time, the centre has confirmed."""
    return {row[0] for row in select_for(connection, _CONFIRMED_PHONES, person_ids, since=at)}


def find_in_later_imports(
    connection: Connection, person_ids: Collection[UUID], import_id: UUID, since: datetime
) -> set[UUID]:
    """Return the persons whom a later import has changed that has not been undone."""
    rows = select_for(connection, _IN_LATER_IMPORTS, person_ids, import_id=import_id, since=since)
    return {row[0] for row in rows}


def find_used_places(connection: Connection, codes: Collection[str]) -> set[str]:
    """Return the places that anything but residents, units and the places inside them refers to."""
    return {row[0] for row in select_for(connection, _PLACES, codes, register=_REGISTER)}


def find_buildings_kept_for_canvasses(connection: Connection, buildings: Collection[str]) -> set[str]:
    """Return one building of each canvass that would have none left if all these `buildings` were removed."""
    return set(connection.scalars(_LAST_PARTS, {"buildings": list(buildings)}))
