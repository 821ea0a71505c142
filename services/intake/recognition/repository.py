"""The versions of the danger rules in PostgreSQL."""

from datetime import date, datetime
from functools import lru_cache
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data import direct
from chassis.data.store import Store
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.categories import Purpose, Traits
from contracts.intake.views.danger import DangerRules
from services.intake.recognition.recogniser import Recogniser
from services.intake.recognition.routing import Routing, list_named_codes
from services.intake.reference.repository import list_purpose_holders

BUILT_IN = 1
metadata = sa.MetaData()

versions = sa.Table(
    "danger_rules",
    metadata,
    sa.Column("version", sa.Integer, primary_key=True),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", ID, nullable=False),
    sa.Column("rules", JSONB, nullable=False),
    sa.Column("traits", JSONB, nullable=False, server_default="{}"),
)

_LATEST = "SELECT version, saved_at FROM danger_rules ORDER BY version DESC LIMIT 1"
# A version's number alone is not enough: after a restore it can be given again.
Stamp = tuple[int, datetime]


class SavedRules(msgspec.Struct, frozen=True, kw_only=True):
    """One saved version of the rules, with its author and time.

    `traits` are those that its categories had then.
    """

    version: int
    saved_at: datetime
    saved_by: UUID
    rules: DangerRules
    traits: dict[str, Traits]


_rules_in_force: dict[Stamp, SavedRules] = {}


class RuleVersions(TableStore[int, SavedRules], table=versions):
    """The saved versions by number."""


class CurrentRecogniser(Store[str, Recogniser]):
    """The rules in force, looked up once for a batch of messages."""

    def load_many(self, keys: list[str]) -> dict[str, Recogniser]:
        """Return the recogniser for the latest rules; every key maps to that same recogniser."""
        return dict.fromkeys(keys, load_recogniser(self.connection, to_local_day(self._uow.now)))


def get_recogniser(uow: UnitOfWork) -> Recogniser:
    """Return the recogniser for the current rules, cached in the unit of work."""
    found = uow.store(CurrentRecogniser).get("current")
    assert found is not None, "there are always rules"
    return found


def load_recogniser(connection: Connection, today: date) -> Recogniser:
    """Return the recogniser for the current rules; it is recompiled only when they or the rescuers change."""
    stamp = _read_latest_stamp(connection)
    saved = None if stamp is None else _rules_in_force.get(stamp)
    if stamp is not None and saved is None:
        saved = RuleVersions.find(connection, [stamp[0]])[stamp[0]]
        _rules_in_force.clear()
        _rules_in_force[stamp] = saved
    return build_recogniser(saved, load_routing(connection, saved, today))


def load_routing(connection: Connection, saved: SavedRules | None, today: date) -> Routing:
    """Return the routing for saved rules, or for the built-in ones."""
    named = () if saved is None else list_named_codes(saved.rules)
    return Routing(list_purpose_holders(connection, also=named), today)


def route_rules(saved: SavedRules | None, routing: Routing) -> DangerRules:
    """Return saved rules, or the built-in ones, with the categories that they lead to."""
    if saved is None:
        return routing.route_default_rules()
    return routing.route_saved_rules(saved.rules, saved.traits)


def build_recogniser(saved: SavedRules | None, routing: Routing) -> Recogniser:
    """Return the recogniser for saved rules, or for the built-in ones."""
    return compile_rules(
        route_rules(saved, routing), routing.only_rescues, routing.general_rescue, routing.holders
    )


@lru_cache(maxsize=4)
def compile_rules(
    rules: DangerRules,
    only_rescues: frozenset[str] = frozenset(),
    general_rescue: str | None = None,
    holders: tuple[tuple[Purpose, str], ...] = (),
) -> Recogniser:
    """Compile rules, which takes about 0.2 s and is cached. Raises: UnreadableRule."""
    return Recogniser(rules, only_rescues, general_rescue, holders)


def read_latest_version(connection: Connection) -> int:
    """Return the number of the version in force."""
    stamp = _read_latest_stamp(connection)
    return BUILT_IN if stamp is None else stamp[0]


def lock_versions(connection: Connection) -> None:
    """Block other saves until the transaction ends; reads are not blocked."""
    connection.execute(sa.text("LOCK TABLE danger_rules IN SHARE ROW EXCLUSIVE MODE"))


def _read_latest_stamp(connection: Connection) -> Stamp | None:
    """Return the version number and save time of the newest rules, or None."""
    return next(((version, at) for version, at in direct.rows(connection, _LATEST, {})), None)
