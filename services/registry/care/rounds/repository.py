"""Commitments and the diary in PostgreSQL. Their free text is encrypted."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from contracts.registry.views.privacy import HomeNote
from contracts.registry.views.rounds import Doorstep, HouseholdDeath
from contracts.vocabulary import Name
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.entry import Entry, Version
from services.registry.residents.people.sealed_store import SealedStore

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
# Those whom it is owed to: the person, or else all who lived there when it was agreed.
_OWED_TO = """
SELECT FROM residence r JOIN person p USING (person_id) WHERE r.household = commitment.household
AND coalesce(r.person_id = commitment.person_id, r.valid_from <= timezone('Asia/Shanghai', made_at)::date
    AND (r.valid_to IS NULL OR timezone('Asia/Shanghai', made_at)::date <= r.valid_to))
"""
# They have all died or moved away.
LEFT = f"""
kind IN ('visit', 'watch', 'help') AND EXISTS ({_OWED_TO})
AND NOT EXISTS ({_OWED_TO} AND r.valid_to IS NULL AND p.died_on IS NULL)
"""
# A watch is ended instead, and its grid worker is told.
_FORGET_LEFT = sa.text(f"""
DELETE FROM commitment WHERE ended_at IS NULL AND kind <> 'watch' AND {LEFT} RETURNING commitment_id
""")  # noqa: S608 - a constant
_LAPSED = sa.text(f"""
SELECT commitment_id FROM commitment WHERE commitment_id = ANY(:ids)
AND EXISTS ({_OWED_TO}) AND NOT EXISTS ({_OWED_TO} AND p.died_on IS NULL)
""")  # noqa: S608 - a constant
# The rows that a `Reader` may see; `authority.may_read_confidential` is the same rule for one row.
_READABLE = "grid = ANY(%(grids)s) AND (NOT confidential OR grid = ANY(%(worked)s) OR {author} = %(account)s)"
# The death of a household's only resident awaits confirmation.
_PAUSED = """{visits}.kind = 'visit' AND EXISTS (
    SELECT FROM register_update u WHERE u.paused_household = {visits}.household
    AND u.person_id IS NOT NULL AND NOT EXISTS (
        SELECT FROM residence r WHERE r.household = u.paused_household AND r.valid_to IS NULL
        AND r.person_id <> u.person_id
    )
)"""
_DEATHS = sa.text("""
SELECT household, 'confirmed' AS death FROM residence JOIN person USING (person_id)
WHERE household = ANY(:households) AND died_on >= CAST(:today AS date) - 90
AND (valid_to IS NULL OR died_on <= valid_to)
UNION SELECT paused_household, 'reported' FROM register_update WHERE paused_household = ANY(:households)
ORDER BY death
""")
_DUE = f"""
WHERE ended_at IS NULL AND {_READABLE.format(author="made_by")}
AND (kind = 'errand' OR kind IN ('visit', 'promise') AND due_on <= %(until)s)
AND NOT ({_PAUSED.format(visits="commitment")})
AND NOT ({LEFT}) ORDER BY due_on, household, commitment_id LIMIT %(limit)s
"""
_GRIDS_OF = sa.text("SELECT code FROM place WHERE parent = :community AND tier = 'grid'")
# OFFSET 0 keeps the planner to the index: it would otherwise scan the whole district for each tier.
_DOORSTEPS = sa.text(f"""
WITH RECURSIVE below AS (
    SELECT code, parent, tier, name_zh, name_en, valid_to, code AS grid, parent AS grandparent
    FROM place WHERE code = ANY(:grids)
    UNION ALL SELECT p.code, p.parent, p.tier, p.name_zh, p.name_en, p.valid_to, below.grid, below.parent
    FROM below, LATERAL (SELECT * FROM place WHERE parent = below.code OFFSET 0) p
    WHERE below.tier <> 'household'
)
SELECT below.code, below.name_zh, below.name_en, below.grid, below.grandparent AS building,
    c.commitment_id AS visits, c.every_days AS visits_every_days,
    CASE WHEN c.due_on IS NOT NULL AND NOT ({_PAUSED.format(visits="c")}) THEN c.due_on END AS visits_due_on
FROM below LEFT JOIN commitment c ON c.household = below.code AND c.kind = 'visit' AND c.state = 'open'
WHERE below.tier = 'household' AND below.valid_to IS NULL ORDER BY below.code
""")  # noqa: S608 - a constant
_BY_ID = "WHERE commitment_id = ANY(%(ids)s::uuid[])"
_OF_PERSON = """
WHERE person_id = %(person_id)s AND NOT confidential AND (%(grids)s::text[] IS NULL OR grid = ANY(%(grids)s))
AND NOT EXISTS (SELECT FROM diary_entry e WHERE e.entry_id = {table}.entry_id AND e.withdrawn_at IS NOT NULL)
"""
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
_PAGE = f"""
WHERE {_READABLE.format(author="written_by")} AND (%(household)s::text IS NULL OR household = %(household)s)
AND (%(since)s::timestamptz IS NULL OR at >= %(since)s)
AND (%(case_id)s::uuid IS NULL OR case_id = %(case_id)s) AND (%(withdrawn)s OR withdrawn_at IS NULL)
AND (%(at)s::timestamptz IS NULL OR (at, entry_id) < (%(at)s, %(last)s))
ORDER BY at DESC, entry_id DESC LIMIT %(limit)s
"""
_ERRANDS = f"""
WHERE kind = 'errand' AND {_READABLE.format(author="made_by")}
AND (%(household)s::text IS NULL OR household = %(household)s)
AND (%(only)s::uuid IS NULL OR commitment_id = %(only)s)
AND (%(at)s::timestamptz IS NULL OR (made_at, commitment_id) < (%(at)s, %(last)s))
ORDER BY made_at DESC, commitment_id DESC LIMIT %(limit)s
"""
_ADDRESSES = sa.text("SELECT code, name_zh, name_en FROM place WHERE code = ANY(:codes)")
_NAMES = sa.text("SELECT account_id, display_name FROM account WHERE account_id = ANY(:ids)")


class Commitments(SealedStore[UUID, Commitment], table=commitments, lock="UPDATE", upsert=True):
    """Commitments by id, locked."""

    sealed = ("about", "reason", "errand", "watch")
    as_json = ("errand", "watch")

    def visits_of(self, household: str) -> list[Commitment]:
        """Return the regular visits of a household, locked."""
        return self.lock_where(_VISITS, {"household": household})


class Entries(SealedStore[UUID, Entry], table=entries, lock="UPDATE", upsert=True):
    """Entries of the diary by id, locked."""

    sealed = ("heard", "promise", "withdrawal_reason")

    def visited(self, visits: Commitment) -> list[Entry]:
        """Return the stored entries of visits to a household since its regular visits were agreed, locked."""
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


class ActivityCounts(NamedTuple):
    """The numbers of entries, visits, kept promises, cases and households that one account has recorded."""

    entries: int
    visits: int
    kept: int
    cases: int
    households: int


def home(connection: Connection, code: str) -> Home | None:
    """Return the community and grid of a household or a grid, or None if there is no such place."""
    row = connection.execute(_HOME, {"code": code}).one_or_none()
    if row is None or row.grid is None:
        return None
    return Home(community=row.community, grid=row.grid, household=None if code == row.grid else code)


def grids_of(connection: Connection, community: str) -> tuple[str, ...]:
    """Return the grids of a community."""
    return tuple(connection.execute(_GRIDS_OF, {"community": community}).scalars())


def doorsteps(connection: Connection, grids: Sequence[str]) -> tuple[Doorstep, ...]:
    """Return the households of these grids."""
    rows = connection.execute(_DOORSTEPS, {"grids": list(grids)}).mappings().all()
    plans = Commitments.read(connection, _BY_ID, {"ids": [row["visits"] for row in rows if row["visits"]]})
    reasons = {each.commitment_id: each.about for each in plans}
    return tuple(Doorstep(**row, visits_about=reasons.get(row["visits"])) for row in rows)


def due(connection: Connection, reader: Reader, *, until: date, limit: int) -> list[Commitment]:
    """Return the commitments due by `until` in a reader's grids, earliest first."""
    return Commitments.read(connection, _DUE, {**reader._asdict(), "until": until, "limit": limit})


def errands(
    connection: Connection,
    reader: Reader,
    *,
    only: UUID | None = None,
    household: str | None = None,
    behind: tuple[datetime, UUID] | None = None,
    limit: int = 1,
) -> list[Commitment]:
    """Return the errands in a reader's grids, newest first, or `only` one of them."""
    at, last = behind or (None, None)
    given = {**reader._asdict(), "only": only, "household": household, "at": at, "last": last}
    return Commitments.read(connection, _ERRANDS, {**given, "limit": limit})


def delete_for_departed(connection: Connection) -> set[UUID]:
    """Delete the visits and requests of people who have died or moved away; return their ids."""
    return set(connection.scalars(_FORGET_LEFT))


def recent_deaths(
    connection: Connection, found: Sequence[Commitment], *, today: date
) -> dict[str | None, HouseholdDeath]:
    """Return the households of these commitments in which somebody has died lately, or is reported dead."""
    given = {"households": [each.household for each in found if each.household], "today": today}
    return {row.household: HouseholdDeath(row.death) for row in connection.execute(_DEATHS, given)}


def lapsed_errands(connection: Connection, found: Sequence[Commitment]) -> set[UUID]:
    """Return the ids of the errands whose authorisation was ended by death (Civil Code, article 173)."""
    return set(connection.scalars(_LAPSED, {"ids": [each.commitment_id for each in found if each.errand]}))


def notes_of(
    connection: Connection, person_id: UUID, *, grids: list[str] | None, with_canvasses: bool = True
) -> tuple[HomeNote, ...]:
    """Return the notes about a person that are neither confidential nor withdrawn, newest first.

    `grids=None` means all grids.
    """
    given = {"person_id": person_id, "grids": grids}
    diary, agreed = (
        Entries.read(connection, _OF_PERSON.format(table=entries.name), given),
        Commitments.read(connection, _OF_PERSON.format(table=commitments.name), given),
    )
    notes = [
        *(
            HomeNote(at=each.at, text=each.heard)
            for each in diary
            if each.heard and (with_canvasses or not each.canvass_id)
        ),
        *(HomeNote(at=each.made_at, text=_note_text(each)) for each in agreed),
    ]
    return tuple(sorted(notes, key=lambda note: note.at, reverse=True))


def _note_text(commitment: Commitment) -> str:
    """Join the free-text fields of a commitment into one line."""
    errand = commitment.errand
    more = (
        ()
        if errand is None
        else (errand.scope, errand.deputy, *errand.originals, *errand.copies, errand.office)
    )
    return " · ".join(each for each in (commitment.about, *more, commitment.reason) if each)


def activity_counts(connection: Connection, by: UUID, *, since: datetime) -> ActivityCounts:
    """Return the counts of an account's diary activity since a time."""
    return ActivityCounts(*connection.execute(_WRITTEN, {"by": by, "since": since}).one())


def page(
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
    """Return entries of the diary, newest first."""
    at, last = behind or (None, None)
    given = {**reader._asdict(), "household": household, "case_id": case_id, "at": at, "last": last}
    return Entries.read(connection, _PAGE, {**given, "since": since, "withdrawn": withdrawn, "limit": limit})


def versions_of(connection: Connection, found: Sequence[Entry]) -> list[Version]:
    """Return the earlier versions of entries, the latest first."""
    return Versions.read(connection, _VERSIONS, {"ids": [each.entry_id for each in found]})


def promises_of(connection: Connection, found: Sequence[Entry]) -> dict[UUID | None, Commitment]:
    """Return the promises that entries have made or kept, by id."""
    ids = [each.promise_id for each in found if each.promise] + [each.keeps for each in found if each.keeps]
    return {each.commitment_id: each for each in Commitments.read(connection, _BY_ID, {"ids": ids})}


def is_kept_by_another(connection: Connection, promised: Commitment, entry: Entry) -> bool:
    """Return whether an entry other than this one notes a promise as kept."""
    given = {"grids": [promised.grid, entry.grid], "promise": promised.commitment_id, "entry": entry.entry_id}
    return bool(connection.scalar(_KEPT_BY_ANOTHER, given))


def addresses(connection: Connection, codes: set[str | None]) -> dict[str | None, Name]:
    """Return the names of places by code."""
    rows = connection.execute(_ADDRESSES, {"codes": [each for each in codes if each is not None]})
    return {row.code: Name(zh=row.name_zh, en=row.name_en) for row in rows}


def names(connection: Connection, accounts: set[UUID]) -> dict[UUID, str]:
    """Return the display names of accounts by id."""
    return {row[0]: row[1] for row in connection.execute(_NAMES, {"ids": list(accounts)})}
