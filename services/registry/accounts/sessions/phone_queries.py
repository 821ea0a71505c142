"""The lists of changed and of shared phone numbers, in which inspectors look for abuse."""

from collections.abc import Collection
from typing import Annotated, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.engine import Database
from chassis.data.sql import (
    Expression,
    Query,
)
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.procedures import CENTRE
from contracts.registry.queries.sessions import ListPhoneChanges, ListSharedPhones
from contracts.registry.views.phones import (
    BEFORE_ROLL,
    PhoneChanges,
    PhoneChangeView,
    PhoneHolderView,
    SharedPhone,
    SharedPhones,
)
from contracts.vocabulary import Name
from services.registry.accounts.repository import accounts
from services.registry.residents.people import masking, reads
from services.registry.residents.people.authority import may_view
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.models import phone_changes
from services.registry.residents.people.phone_changes import IS_PENDING
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.roll.repository import electors, rolls

_LAST = 2**63 - 1
_change = phone_changes.c
# Registry knows when a roll was compiled, but not when it was frozen or its vote ended. The period therefore
# covers every change that can bar an online ballot, and some more.
_NEAR_VOTE = (
    sa.select(rolls.c.vote_id)
    .join_from(electors, rolls, rolls.c.roll_id == electors.c.roll_id)
    .where(
        electors.c.person_id == _change.person_id,
        _change.changed_at >= rolls.c.answered_at - BEFORE_ROLL,
        _change.changed_at <= sa.func.greatest(rolls.c.answered_at, rolls.c.as_of) + reads.VOTE_LASTS,
    )
    .order_by(rolls.c.answered_at.desc())
    .limit(1)
    .lateral("near")
)
_SHARED = sa.text("""
WITH shared AS (
    SELECT count(DISTINCT coalesce(household, p.person_id::text)) AS households,
        (array_agg(p.person_id ORDER BY household, p.person_id))[1 : 50] AS holders
    FROM person p LEFT JOIN residence r ON r.person_id = p.person_id AND r.valid_to IS NULL
    WHERE phone_index IN (
        SELECT phone_index FROM person WHERE phone_index IS NOT NULL GROUP BY 1 HAVING count(*) > 1
    ) AND died_on IS NULL AND (household IS NOT NULL
        OR p.person_id IN (SELECT person_id FROM ownership WHERE valid_to IS NULL))
    GROUP BY phone_index
)
SELECT households, holders, person_id, phone FROM shared JOIN person ON person_id = holders[1]
WHERE households > 1 AND (households, person_id) < (:households, :person_id)
ORDER BY households DESC, person_id DESC LIMIT :limit
""")
_HOLDERS = sa.text("""
SELECT p.person_id, p.name, name_zh, name_en FROM person p
LEFT JOIN residence r ON r.person_id = p.person_id AND r.valid_to IS NULL
LEFT JOIN place ON code = household WHERE p.person_id = ANY(:ids)
""")


class _ChangeCursor(NamedTuple):
    position: Annotated[int, msgspec.Meta(ge=0, le=_LAST)]


class _SharedCursor(NamedTuple):
    households: Annotated[int, msgspec.Meta(ge=0, le=_LAST)]
    person_id: UUID


_CHANGE_CURSORS, _SHARED_CURSORS = Cursors(_ChangeCursor), Cursors(_SharedCursor)


def list_changes(database: Database, principal: Principal, query: ListPhoneChanges) -> PhoneChanges:
    """Return a page of phone number changes, newest first.

    Raises: Forbidden, UnknownPerson, MalformedCursor.
    """
    if query.person_id is None and not principal.has(*CENTRE):
        raise Forbidden
    (below,) = _CHANGE_CURSORS.decode(query.cursor) or (_LAST,)
    with database.reading() as connection:
        if query.person_id and not may_view(
            principal, reads.find_person_community(connection, query.person_id)
        ):
            raise UnknownPerson
        found = connection.execute(_select_changes(query, below=below)).mappings().all()
        rows, further = _CHANGE_CURSORS.page(found, query.limit, lambda last: _ChangeCursor(last["position"]))
        persons = _load_holder_views(connection, {each["person_id"] for each in rows})
    items = (
        _build_change_view(each, persons[each["person_id"]]) for each in rows if each["person_id"] in persons
    )
    return PhoneChanges(items=tuple(items), next_cursor=further)


def _build_change_view(row: sa.RowMapping, person: PhoneHolderView) -> PhoneChangeView:
    # SQLAlchemy's names of columns are of a subclass of str, which msgspec does not accept as a key.
    fields = {str(name): value for name, value in row.items()}
    return msgspec.convert(fields | {"person": person}, PhoneChangeView)


def _select_changes(query: ListPhoneChanges, *, below: int) -> Query:
    """Build the query for a page of changes, with one more row to show whether another page follows."""
    select = (
        sa.select(
            *_change["change_id", "position", "person_id", "changed_at", "is_removal", "old_number_told"],
            *_change["confirmed_at", "checked"],
            _NEAR_VOTE.c.vote_id,
            IS_PENDING.label("is_pending"),
            _select_display_name(_change.changed_by).label("changed_by"),
            _select_display_name(_change.confirmed_by).label("confirmed_by"),
        )
        .outerjoin_from(phone_changes, _NEAR_VOTE, sa.true())
        .where(_change.position < below)
    )
    if query.person_id is not None:
        select = select.where(_change.person_id == query.person_id)
    if query.pending:
        select = select.where(IS_PENDING)
    if query.near_vote:
        select = select.where(_NEAR_VOTE.c.vote_id.is_not(None))
    return select.order_by(_change.position.desc()).limit(query.limit + 1)


def _select_display_name(account_id: Expression) -> Query:
    return sa.select(accounts.c.display_name).where(accounts.c.account_id == account_id)


def list_shared(database: Database, principal: Principal, query: ListSharedPhones) -> SharedPhones:
    """Return a page of the phone numbers that several households share.

    Raises: Forbidden, MalformedCursor.
    """
    if not principal.has(*CENTRE):
        raise Forbidden
    below = _SHARED_CURSORS.decode(query.cursor) or _SharedCursor(_LAST, UUID(int=0))
    with database.reading() as connection:
        found = connection.execute(_SHARED, below._asdict() | {"limit": query.limit + 1}).all()
        rows, further = _SHARED_CURSORS.page(
            found, query.limit, lambda last: _SharedCursor(last.households, last.person_id)
        )
        persons = _load_holder_views(connection, {each for row in rows for each in row.holders})
    vault = get_person_settings().vault
    items = (
        SharedPhone(
            phone=masking.mask_phone(decrypt_column(row.phone, row.person_id, "phone", vault)) or "",
            households=row.households,
            holders=tuple(persons[each] for each in row.holders if each in persons),
        )
        for row in rows
    )
    return SharedPhones(items=tuple(items), next_cursor=further)


def _load_holder_views(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, PhoneHolderView]:
    """Return the masked name and the home of each of these persons, by person id."""
    return {
        row.person_id: PhoneHolderView(
            person_id=row.person_id,
            name=masking.mask_name(
                decrypt_column(row.name, row.person_id, "name", get_person_settings().vault)
            ),
            home=None if row.name_zh is None else Name(zh=row.name_zh, en=row.name_en),
        )
        for row in connection.execute(_HOLDERS, {"ids": list(person_ids)})
    }


QUERIES = (answer(ListPhoneChanges, list_changes), answer(ListSharedPhones, list_shared))
