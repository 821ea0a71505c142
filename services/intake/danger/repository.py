"""The versions of the danger rules in PostgreSQL."""

from datetime import datetime
from functools import cache, lru_cache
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
from contracts.intake.views.danger import DangerRules
from services.intake.danger.defaults import load_default_rules
from services.intake.danger.recogniser import Recogniser

BUILT_IN = 1
metadata = sa.MetaData()

versions = sa.Table(
    "danger_rules",
    metadata,
    sa.Column("version", sa.Integer, primary_key=True),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", ID, nullable=False),
    sa.Column("rules", JSONB, nullable=False),
)

_LATEST = "SELECT version, saved_at FROM danger_rules ORDER BY version DESC LIMIT 1"
# A version's number alone is not enough: after a restore it can be given again.
Stamp = tuple[int, datetime]
_rules_in_force: dict[Stamp, DangerRules] = {}


class SavedRules(msgspec.Struct, frozen=True, kw_only=True):
    """One saved version of the rules, with its author and time."""

    version: int
    saved_at: datetime
    saved_by: UUID
    rules: DangerRules


class RuleVersions(TableStore[int, SavedRules], table=versions):
    """The saved versions by number."""


class CurrentRecogniser(Store[str, Recogniser]):
    """The rules in force, looked up once for a batch of messages."""

    def load_many(self, keys: list[str]) -> dict[str, Recogniser]:
        """Return the recogniser for the latest rules; every key maps to that same recogniser."""
        return dict.fromkeys(keys, load_recogniser(self.connection))


def get_recogniser(uow: UnitOfWork) -> Recogniser:
    """Return the recogniser for the current rules, cached in the unit of work."""
    found = uow.store(CurrentRecogniser).get("current")
    assert found is not None, "there are always rules"
    return found


def load_recogniser(connection: Connection) -> Recogniser:
    """Return the recogniser for the current rules; it is recompiled only when they change."""
    stamp = _read_latest_stamp(connection)
    if stamp is None:
        return compile_default_rules()
    rules = _rules_in_force.get(stamp)
    if rules is None:
        rules = RuleVersions.find(connection, [stamp[0]])[stamp[0]].rules
        _rules_in_force.clear()
        _rules_in_force[stamp] = rules
    return compile_rules(rules)


@cache
def compile_default_rules() -> Recogniser:
    """Return the built-in rules, compiled."""
    return Recogniser(load_default_rules())


@lru_cache(maxsize=4)
def compile_rules(rules: DangerRules) -> Recogniser:
    """Compile rules, which takes about 0.2 s and is cached. Raises: UnreadableRule."""
    return Recogniser(rules)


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
