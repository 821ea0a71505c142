"""Query handlers for assemblies: who may attend, and the names of those who do."""

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Invalid
from contracts.registry.queries.people import FindAdults, RevealNames
from contracts.registry.views.people import AdultResident, NamedPerson, NamedPersons, Revealable
from services.registry import metrics
from services.registry.residents.people import reads
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.keeping import mark_named
from services.registry.residents.people.repository import log_reveal
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

MAX_NAMES = 500
REASON = "居民代表名册或会议签到"
_ADULTS = sa.text("""
SELECT r.person_id, r.household FROM residence r JOIN person p USING (person_id)
WHERE r.person_id = ANY(:ids) AND r.valid_from <= :today AND (r.valid_to IS NULL OR :today < r.valid_to)
AND p.birthday <= CAST(CAST(:today AS date) - interval '18 years' AS date)
AND place_above(r.household, 'community') = :community
""")
_NAMES = sa.text("""
SELECT p.person_id, p.name, coalesce(home.name_zh, '') AS home_zh, coalesce(home.name_en, '') AS home_en,
       EXISTS (SELECT FROM reveal v WHERE v.person_id = p.person_id AND v.revealed_to = :caller
               AND v.reason = :reason AND v.at > now() - interval '1 day') AS is_logged
FROM person p LEFT JOIN residence r ON r.person_id = p.person_id AND r.valid_to IS NULL
LEFT JOIN place home ON home.code = r.household
WHERE p.person_id = ANY(:ids) ORDER BY r.household, p.person_id
""")


def find_adults(database: Database, principal: Principal, query: FindAdults) -> tuple[AdultResident, ...]:
    """Return those of the persons who are adults of the community today, and protect them from removal.

    Raises: Forbidden.
    """
    params = {"ids": list(query.person_ids), "community": require_managed_community(principal)}
    with database.autocommitting() as connection:
        rows = connection.execute(_ADULTS, {**params, "today": to_local_day(cell_now(connection))})
        adults = [AdultResident(**row) for row in rows.mappings()]
        kept = mark_named(connection, [each.person_id for each in adults])
    return tuple(each for each in adults if each.person_id in kept)


def reveal_names(database: Database, context: Context, query: RevealNames) -> NamedPersons:
    """Return the names of persons of the caller's community, and log the access.

    Raises: Forbidden, Invalid.
    """
    principal, vault = context.require_principal(), get_person_settings().vault
    community = require_managed_community(principal)
    if len(query.person_ids) > MAX_NAMES:
        raise Invalid(f"1 to {MAX_NAMES}", field="person_ids")
    params = {"ids": list(query.person_ids), "caller": principal.subject, "reason": REASON}
    with database.writing(context) as uow:
        found = uow.connection.execute(_NAMES, params).all()
        own = [
            row for row in found if reads.find_person_community(uow.connection, row.person_id) == community
        ]
        unlogged = [row.person_id for row in own if not row.is_logged]
        for each in unlogged:
            log_reveal(
                uow.connection,
                person_id=each,
                revealed_to=principal.subject,
                fields=[Revealable.NAME],
                reason=REASON,
            )
    metrics.REVEALS.inc(len(unlogged))
    return NamedPersons(
        items=tuple(
            NamedPerson(
                person_id=row.person_id,
                name=decrypt_column(row.name, row.person_id, "name", vault),
                home_zh=row.home_zh,
                home_en=row.home_en,
            )
            for row in own
        )
    )


QUERIES = (answer(FindAdults, find_adults), answer_in_context(RevealNames, reveal_names))
