"""Commitments and the diary in PostgreSQL. Their free text is encrypted."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.data.sql import Condition, Expression, Query, equals_any, inline, is_one_of
from contracts.registry.views.privacy import HomeNote
from contracts.registry.views.rounds import Doorstep, HouseholdDeath
from contracts.vocabulary import Name
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.entry import Entry, Version
from services.registry.places.organisation.models import places
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.sql import to_local_date

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

commitments = sa.Table(
    "commitment",
    metadata,
    sa.Column("commitment_id", sa.UUID, primary_key=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("about", BYTEA, nullable=False),
    sa.Column("due_on", sa.Date, nullable=False),
    sa.Column("made_by", sa.UUID, nullable=False),
    sa.Column("made_at", _TIME, nullable=False),
    sa.Column("every_days", sa.Integer),
    sa.Column("entry_id", sa.UUID),
    sa.Column("seen_on", sa.Date),
    sa.Column("reason", BYTEA),
    sa.Column("ended_at", _TIME),
    sa.Column("errand", BYTEA),
    sa.Column("person_id", sa.UUID),
    sa.Column("helpers", JSONB, nullable=False),
    sa.Column("watch", BYTEA),
    sa.Column("alarm_at", _TIME),
    sa.Column("case_id", sa.UUID),
    sa.Column("team_id", sa.UUID),
    sa.Column("task", sa.Text),
    sa.Column("organiser", sa.UUID),
    sa.Column("agreement_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("came_from", sa.Text),
    sa.Column("moved_on", sa.Date),
    sa.Column("change", sa.Text),
)

entries = sa.Table(
    "diary_entry",
    metadata,
    sa.Column("entry_id", sa.UUID, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("written_by", sa.UUID, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("met", sa.Text),
    sa.Column("heard", BYTEA, nullable=False),
    sa.Column("promise", BYTEA),
    sa.Column("promise_by", sa.Date),
    sa.Column("keeps", sa.UUID),
    sa.Column("case_id", sa.UUID),
    sa.Column("corrected_at", _TIME),
    sa.Column("person_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("canvass_id", sa.UUID),
    sa.Column("withdrawn_at", _TIME),
    sa.Column("withdrawal_reason", BYTEA),
)

versions = sa.Table(
    "diary_version",
    metadata,
    sa.Column("version_id", sa.UUID, primary_key=True),
    sa.Column("entry_id", sa.UUID, nullable=False),
    sa.Column("heard", BYTEA, nullable=False),
    sa.Column("person_id", sa.UUID),
    sa.Column("confidential", sa.Boolean, nullable=False),
    sa.Column("corrected_at", _TIME, nullable=False),
    sa.Column("corrected_by", sa.UUID, nullable=False),
    sa.Column("household", sa.Text),
    sa.Column("met", sa.Text),
    sa.Column("promise", BYTEA),
    sa.Column("promise_by", sa.Date),
    sa.Column("keeps", sa.UUID),
)

_HOME = sa.text("""
SELECT place_above(code, 'community') AS community, place_above(code, 'grid') AS grid FROM place
WHERE code = :code AND (tier = 'household' OR tier = 'grid')
""")
_VISITS = (
    "WHERE household = %(household)s AND kind = 'visit' AND state = 'open' ORDER BY commitment_id FOR UPDATE"
)
# The updates' own model is in a higher layer.
_updates = sa.table("register_update", sa.column("paused_household"), sa.column("person_id"))
_DEATHS = sa.text("""
SELECT household, 'confirmed' AS death FROM residence JOIN person USING (person_id)
WHERE household = ANY(:households) AND died_on >= CAST(:today AS date) - 90
AND (valid_to IS NULL OR died_on <= valid_to)
UNION SELECT paused_household, 'reported' FROM register_update WHERE paused_household = ANY(:households)
ORDER BY death
""")
_MEMBERS = sa.text("""
SELECT person_id FROM residence JOIN person USING (person_id)
WHERE household = :household AND valid_to IS NULL AND died_on IS NULL
""")
_GRIDS_OF = sa.text("SELECT code FROM place WHERE parent = :community AND tier = 'grid'")
_BY_ID = "WHERE commitment_id = ANY(%(ids)s::uuid[])"
_VISITED = """
WHERE grid = %(grid)s AND household = %(household)s AND met IS NOT NULL AND at >= %(since)s
AND withdrawn_at IS NULL FOR UPDATE
"""
_KEPT_BY_ANOTHER = sa.text("""
SELECT EXISTS (
    SELECT FROM diary_entry
    WHERE grid = ANY(:grids) AND keeps = :promise AND entry_id <> :entry AND withdrawn_at IS NULL
)
""")
_VERSIONS = "WHERE entry_id = ANY(%(ids)s) ORDER BY corrected_at DESC"
_WRITTEN = sa.text("""
SELECT count(*) AS entries, count(met) AS visits, count(keeps) AS kept, count(case_id) AS cases,
    count(DISTINCT household) AS households
FROM diary_entry WHERE written_by = :by AND at >= :since AND withdrawn_at IS NULL
""")
_ADDRESSES = sa.text("SELECT code, name_zh, name_en FROM place WHERE code = ANY(:codes)")
_NAMES = sa.text("SELECT account_id, display_name FROM account WHERE account_id = ANY(:ids)")
# As `Commitment.owed_since`.
OWED_SINCE = sa.func.coalesce(commitments.c.moved_on, to_local_date(commitments.c.made_at))


def _is_owed_to_anybody(*conditions: Condition) -> Condition:
    """Build the condition that a commitment is owed to somebody who meets these conditions.

    A commitment is owed to the person that it names. If it names nobody, it is owed to everybody who lived in
    the household when the commitment was made or came there.
    """
    lived_there = (residences.c.valid_from <= OWED_SINCE) & (
        residences.c.valid_to.is_(None) | (residences.c.valid_to >= OWED_SINCE)
    )
    return sa.exists().where(
        residences.c.household == commitments.c.household,
        persons.c.person_id == residences.c.person_id,
        sa.func.coalesce(residences.c.person_id == commitments.c.person_id, lived_there),
        *conditions,
    )


# Everybody to whom the commitment is owed has died or moved away.
EVERYBODY_HAS_LEFT = sa.and_(
    is_one_of(commitments.c.kind, ("visit", "watch", "help")),
    _is_owed_to_anybody(),
    ~_is_owed_to_anybody(residences.c.valid_to.is_(None), persons.c.died_on.is_(None)),
)
_EVERYBODY_HAS_DIED = _is_owed_to_anybody() & ~_is_owed_to_anybody(persons.c.died_on.is_(None))
# Regular visits are paused while the death of a household's only resident awaits confirmation.
_IS_PAUSED = (commitments.c.kind == inline("visit")) & sa.exists().where(
    _updates.c.paused_household == commitments.c.household,
    _updates.c.person_id.is_not(None),
    ~sa.exists().where(
        residences.c.household == _updates.c.paused_household,
        residences.c.valid_to.is_(None),
        residences.c.person_id != _updates.c.person_id,
    ),
)


class Commitments(SealedStore[UUID, Commitment], table=commitments, lock="UPDATE", upsert=True):
    """Commitments by id, locked."""

    sealed = ("about", "reason", "errand", "watch")
    as_json = ("errand", "watch")

    def lock_visits(self, household: str) -> list[Commitment]:
        """Return the regular visits of a household, locked."""
        return self.lock_where(_VISITS, {"household": household})


class Entries(SealedStore[UUID, Entry], table=entries, lock="UPDATE", upsert=True):
    """Entries of the diary by id, locked."""

    sealed = ("heard", "promise", "withdrawal_reason")

    def lock_visit_entries(self, visits: Commitment) -> list[Entry]:
        """Lock and return the diary entries of a household's visits since regular visits were agreed."""
        return self.lock_where(
            _VISITED, {"grid": visits.grid, "household": visits.household, "since": visits.made_at}
        )


class Versions(SealedStore[UUID, Version], table=versions, upsert=True):
    """Earlier versions of entries. They are written after their entries, and deleted with them."""

    flush_order: ClassVar[int] = 1
    sealed = ("heard", "promise")


class Reader(NamedTuple):
    """The grids whose diary and commitments a caller may read.

    `grids` lists all grids that the caller looks after. `worked` lists the grids that the caller covers as
    grid worker.
    """

    account: UUID | None
    grids: list[str]
    worked: list[str]

    def can_read(self, table: sa.Table, *, author: Expression) -> Condition:
        """Build the condition for the rows that this reader may see.

        `authority.may_read_confidential` is the same rule for one row.
        """
        is_author = author == sa.literal(self.account, sa.UUID)
        return equals_any(table.c.grid, self.grids) & sa.or_(
            ~table.c.confidential, equals_any(table.c.grid, self.worked), is_author
        )


class ActivityCounts(NamedTuple):
    """The numbers of entries, visits, kept promises, cases and households that one account has recorded."""

    entries: int
    visits: int
    kept: int
    cases: int
    households: int


def find_home(connection: Connection, code: str) -> Home | None:
    """Return the community and grid of a household or a grid, or None if there is no such place."""
    row = connection.execute(_HOME, {"code": code}).one_or_none()
    if row is None or row.grid is None:
        return None
    return Home(community=row.community, grid=row.grid, household=None if code == row.grid else code)


def list_grids(connection: Connection, community: str) -> tuple[str, ...]:
    """Return the grids of a community."""
    return tuple(connection.execute(_GRIDS_OF, {"community": community}).scalars())


def list_doorsteps(connection: Connection, grids: Sequence[str]) -> tuple[Doorstep, ...]:
    """Return the households of these grids."""
    rows = connection.execute(_select_doorsteps(grids)).mappings().all()
    plans = Commitments.read(connection, _BY_ID, {"ids": [row["visits"] for row in rows if row["visits"]]})
    reasons = {each.commitment_id: each.about for each in plans}
    return tuple(Doorstep(**row, visits_about=reasons.get(row["visits"])) for row in rows)


def _select_doorsteps(grids: Sequence[str]) -> Query:
    """Build the query for the households of these grids, with their regular visits."""
    columns = places.c["code", "parent", "tier", "name_zh", "name_en", "valid_to"]
    below = (
        sa.select(*columns, places.c.code.label("grid"), places.c.parent.label("grandparent"))
        .where(equals_any(places.c.code, grids))
        .cte("below", recursive=True)
    )
    # OFFSET 0 keeps the planner to the index: it would otherwise scan the whole district for each tier.
    children = (
        sa.select(*columns)
        .where(places.c.parent == below.c.code)
        .correlate(below)
        .offset(inline(0))
        .lateral("children")
    )
    below = below.union_all(
        sa.select(children, below.c.grid, below.c.parent)
        .join_from(below, children, sa.true())
        .where(below.c.tier != inline("household"))
    )
    visits = commitments.c
    is_open_visit = (visits.kind == inline("visit")) & (visits.state == inline("open"))
    return (
        sa.select(
            *below.c["code", "name_zh", "name_en", "grid"],
            below.c.grandparent.label("building"),
            visits.commitment_id.label("visits"),
            visits.every_days.label("visits_every_days"),
            sa.case((visits.due_on.is_not(None) & ~_IS_PAUSED, visits.due_on)).label("visits_due_on"),
        )
        .outerjoin_from(below, commitments, (visits.household == below.c.code) & is_open_visit)
        .where(below.c.tier == inline("household"), below.c.valid_to.is_(None))
        .order_by(below.c.code)
    )


def list_due(connection: Connection, reader: Reader, *, until: date, limit: int) -> list[Commitment]:
    """Return the commitments in a reader's grids that are due by `until` or have changed, earliest first."""
    row = commitments.c
    is_due = is_one_of(row.kind, ("visit", "promise")) & ((row.due_on <= until) | row.change.is_not(None))
    query = Commitments.select().where(
        row.ended_at.is_(None),
        reader.can_read(commitments, author=row.made_by),
        (row.kind == inline("errand")) | is_due,
        ~_IS_PAUSED,
        ~EVERYBODY_HAS_LEFT,
    )
    query = query.order_by(row.due_on, row.household, row.commitment_id)
    return Commitments.fetch(connection, query.limit(limit))


def count_overdue(
    connection: Connection, grids: Sequence[str], *, before: date
) -> dict[str, tuple[int, date]]:
    """Return, by grid, how many visits and promises were due before a day, and the earliest due day.

    Confidential ones are left out, since even their number is not for the service centre.
    """
    row = commitments.c
    query = sa.select(row.grid, sa.func.count(), sa.func.min(row.due_on)).where(
        row.ended_at.is_(None),
        equals_any(row.grid, grids),
        is_one_of(row.kind, ("visit", "promise")),
        row.due_on < before,
        ~row.confidential,
        ~_IS_PAUSED,
        ~EVERYBODY_HAS_LEFT,
    )
    return {grid: (count, day) for grid, count, day in connection.execute(query.group_by(row.grid))}


def list_errands(
    connection: Connection,
    reader: Reader,
    *,
    only: UUID | None = None,
    household: str | None = None,
    behind: tuple[datetime, UUID] | None = None,
    limit: int = 1,
) -> list[Commitment]:
    """Return the errands in a reader's grids, newest first, or `only` one of them."""
    row = commitments.c
    query = Commitments.select().where(
        row.kind == inline("errand"), reader.can_read(commitments, author=row.made_by)
    )
    if household is not None:
        query = query.where(row.household == household)
    if only is not None:
        query = query.where(row.commitment_id == only)
    if behind is not None:
        query = query.where(sa.tuple_(row.made_at, row.commitment_id) < behind)
    query = query.order_by(row.made_at.desc(), row.commitment_id.desc())
    return Commitments.fetch(connection, query.limit(limit))


def list_lapsed(connection: Connection, reader: Reader, *, since: datetime, limit: int) -> list[Commitment]:
    """Return the visits and requests in a reader's grids that a death or a departure has ended."""
    row = commitments.c
    query = Commitments.select().where(
        is_one_of(row.kind, ("visit", "help")),
        is_one_of(row.change, ("died", "moved_away")),
        row.ended_at > since,
        reader.can_read(commitments, author=row.made_by),
    )
    return Commitments.fetch(connection, query.order_by(row.ended_at.desc(), row.commitment_id).limit(limit))


def find_recent_deaths(
    connection: Connection, found: Sequence[Commitment], *, today: date
) -> dict[str | None, HouseholdDeath]:
    """Return the recent or reported deaths in the households of these commitments, by household."""
    params = {"households": [each.household for each in found if each.household], "today": today}
    return {row.household: HouseholdDeath(row.death) for row in connection.execute(_DEATHS, params)}


def find_lapsed_errands(connection: Connection, found: Sequence[Commitment]) -> set[UUID]:
    """Return the ids of the errands whose authorisation was ended by death (Civil Code, article 173)."""
    key, ids = commitments.c.commitment_id, [each.commitment_id for each in found if each.errand]
    return set(connection.scalars(sa.select(key).where(equals_any(key, ids), _EVERYBODY_HAS_DIED)))


def list_notes(
    connection: Connection, person_id: UUID, *, grids: list[str] | None, with_canvasses: bool = True
) -> tuple[HomeNote, ...]:
    """Return the notes about a person that are neither confidential nor withdrawn, newest first.

    `grids=None` means all grids.
    """
    diary = Entries.fetch(connection, _select_notes(entries, person_id, grids))
    agreed = Commitments.fetch(connection, _select_notes(commitments, person_id, grids))
    notes = [
        *(
            HomeNote(at=each.at, text=each.heard)
            for each in diary
            if each.heard and (with_canvasses or not each.canvass_id)
        ),
        *(HomeNote(at=each.made_at, text=_format_note(each)) for each in agreed),
    ]
    return tuple(sorted(notes, key=lambda note: note.at, reverse=True))


def _select_notes(table: sa.Table, person_id: UUID, grids: list[str] | None) -> Query:
    """Build the query for a person's entries or commitments that are neither confidential nor withdrawn."""
    entry = entries.alias("entry")
    is_withdrawn = sa.exists().where(entry.c.entry_id == table.c.entry_id, entry.c.withdrawn_at.is_not(None))
    query = sa.select(table).where(table.c.person_id == person_id, ~table.c.confidential, ~is_withdrawn)
    return query if grids is None else query.where(equals_any(table.c.grid, grids))


def _format_note(commitment: Commitment) -> str:
    """Join the free-text fields of a commitment into one line."""
    errand = commitment.errand
    more = (
        ()
        if errand is None
        else (errand.scope, errand.deputy, *errand.originals, *errand.copies, errand.office)
    )
    return " · ".join(each for each in (commitment.about, *more, commitment.reason) if each)


def count_activity(connection: Connection, by: UUID, *, since: datetime) -> ActivityCounts:
    """Return the counts of an account's diary activity since a time."""
    return ActivityCounts(*connection.execute(_WRITTEN, {"by": by, "since": since}).one())


def list_entries(
    connection: Connection,
    reader: Reader,
    *,
    household: str | None,
    case_id: UUID | None,
    since: datetime | None,
    withdrawn: bool,
    behind: tuple[datetime, UUID] | None,
    limit: int,
) -> list[Entry]:
    """Return entries of the diary, newest first.

    A household's diary includes the open entries that name its present members, wherever they lived then.
    """
    row = entries.c
    wanted = reader.can_read(entries, author=row.written_by)
    if household is not None:
        wanted &= row.household == household
        if (home := find_home(connection, household)) and home.grid in reader.grids:
            members = connection.scalars(_MEMBERS, {"household": household}).all()
            wanted |= equals_any(row.person_id, members) & ~row.confidential & row.withdrawn_at.is_(None)
    query = Entries.select().where(wanted)
    if since is not None:
        query = query.where(row.at >= since)
    if case_id is not None:
        query = query.where(row.case_id == case_id)
    if not withdrawn:
        query = query.where(row.withdrawn_at.is_(None))
    if behind is not None:
        query = query.where(sa.tuple_(row.at, row.entry_id) < behind)
    return Entries.fetch(connection, query.order_by(row.at.desc(), row.entry_id.desc()).limit(limit))


def list_versions(connection: Connection, found: Sequence[Entry]) -> list[Version]:
    """Return the earlier versions of entries, the latest first."""
    return Versions.read(connection, _VERSIONS, {"ids": [each.entry_id for each in found]})


def load_promises(connection: Connection, found: Sequence[Entry]) -> dict[UUID | None, Commitment]:
    """Return the promises that entries have made or kept, by id."""
    ids = [each.promise_id for each in found if each.promise] + [each.keeps for each in found if each.keeps]
    return {each.commitment_id: each for each in Commitments.read(connection, _BY_ID, {"ids": ids})}


def is_kept_by_another(connection: Connection, promised: Commitment, entry: Entry) -> bool:
    """Return whether an entry other than this one notes a promise as kept."""
    params = {
        "grids": [promised.grid, entry.grid],
        "promise": promised.commitment_id,
        "entry": entry.entry_id,
    }
    return bool(connection.scalar(_KEPT_BY_ANOTHER, params))


def load_addresses(connection: Connection, codes: set[str | None]) -> dict[str | None, Name]:
    """Return the names of places by code."""
    rows = connection.execute(_ADDRESSES, {"codes": [each for each in codes if each is not None]})
    return {row.code: Name(zh=row.name_zh, en=row.name_en) for row in rows}


def load_account_names(connection: Connection, accounts: set[UUID]) -> dict[UUID, str]:
    """Return the display names of accounts by id."""
    return {row[0]: row[1] for row in connection.execute(_NAMES, {"ids": list(accounts)})}
