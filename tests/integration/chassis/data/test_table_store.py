"""A value written and read back by nothing but its class and its table's model."""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from enum import StrEnum
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.table_store import TableJournal, TableStore

metadata = sa.MetaData()
lamp = sa.Table(
    "lamp",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("colour", sa.Text, nullable=False),
    sa.Column("limit", sa.Integer),
    sa.Column("bulbs", JSONB, nullable=False),
    sa.Column("lit_at", TIMESTAMP(timezone=True)),
    sa.Column("is_lit", sa.Boolean, nullable=False),
    sa.Column("written_by_somebody_else", sa.Text, nullable=False, server_default="nobody"),
)
street = sa.Table(
    "street",
    metadata,
    sa.Column("town", sa.Text, primary_key=True),
    sa.Column("name", sa.Text, primary_key=True),
    sa.Column("length_m", sa.Integer, nullable=False),
)
mayor = sa.Table(
    "mayor",
    metadata,
    sa.Column("town", sa.Text, primary_key=True),
    sa.Column("words", sa.Text, nullable=False),
)
diary = sa.Table(
    "diary",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("words", sa.Text, nullable=False),
)


class Colour(StrEnum):
    WARM = "warm"
    COLD = "cold"


class Bulb(msgspec.Struct, frozen=True):
    serial: UUID
    watts: int


class Lamp(msgspec.Struct, frozen=True, kw_only=True):
    id: UUID
    colour: Colour
    limit: int | None = None
    bulbs: tuple[Bulb, ...] = ()
    lit_at: datetime | None = None

    @property
    def is_lit(self) -> bool:
        return self.lit_at is not None


class Street(msgspec.Struct, frozen=True):
    length_m: int


class Line(msgspec.Struct, frozen=True):
    words: str


class Lamps(TableStore[UUID, Lamp], table=lamp, lock="UPDATE"):
    """Lamps, locked."""


class Streets(TableStore[tuple[str, str], Street], table=street, upsert=True):
    """Streets, whose key is not in the value."""


class Mayors(TableStore[str, Line], table=mayor):
    """What each town's mayor says."""


class Diary(TableJournal[Line], table=diary):
    """What is only added."""


NOBODY = Context(correlation_id="t")


@pytest.fixture
def town(database: Callable[[str], str]) -> Iterator[Database]:
    made = Database(database("chassis"), source="toy", timeout_s=2)
    metadata.create_all(made.engine)
    yield made
    made.close()


def rows(town: Database, table: sa.Table) -> list[dict[str, Any]]:
    with town.reading() as connection:
        return [dict(row) for row in connection.execute(sa.select(table)).mappings()]


def put(town: Database, *lamps: Lamp) -> None:
    with town.writing(NOBODY) as uow:
        uow.store(Lamps).prefetch(each.id for each in lamps)
        for each in lamps:
            uow.store(Lamps).put(each.id, each)


def found(town: Database, lamp_id: UUID) -> Lamp | None:
    with town.writing(NOBODY) as uow:
        return uow.store(Lamps).get(lamp_id)


def test_a_value_comes_back_as_it_was_written(town: Database) -> None:
    full = Lamp(id=uuid4(), colour=Colour.COLD, limit=3, bulbs=(Bulb(uuid4(), 40),), lit_at=datetime.now(UTC))
    empty = Lamp(id=uuid4(), colour=Colour.WARM)
    put(town, full, empty)
    assert (found(town, full.id), found(town, empty.id), found(town, uuid4())) == (full, empty, None)
    assert {row["id"]: row["is_lit"] for row in rows(town, lamp)} == {full.id: True, empty.id: False}


def test_an_update_touches_only_what_differs(town: Database) -> None:
    one, other = (Lamp(id=uuid4(), colour=Colour.COLD, limit=3) for _ in range(2))
    put(town, one, other)
    with town.writing(NOBODY) as uow:
        store = uow.store(Lamps)
        store.prefetch([one.id, other.id])
        uow.connection.execute(sa.update(lamp).values(limit=7, written_by_somebody_else="me"))
        store.put(one.id, msgspec.structs.replace(one, colour=Colour.WARM))
        store.put(other.id, other)
    left = {
        row["id"]: (row["colour"], row["limit"], row["written_by_somebody_else"]) for row in rows(town, lamp)
    }
    assert left == {one.id: ("warm", 7, "me"), other.id: ("cold", 7, "me")}


def test_what_is_emptied_is_emptied_in_its_row(town: Database) -> None:
    lit = Lamp(id=uuid4(), colour=Colour.COLD, limit=3, lit_at=datetime.now(UTC))
    put(town, lit)
    put(town, msgspec.structs.replace(lit, limit=None, lit_at=None))
    assert found(town, lit.id) == Lamp(id=lit.id, colour=Colour.COLD)


def test_a_store_goes_on_when_a_migration_has_added_a_column(town: Database) -> None:
    lit = Lamp(id=uuid4(), colour=Colour.COLD)
    put(town, lit)
    # More often than a server is asked before it keeps a plan.
    assert {found(town, lit.id) for _ in range(20)} == {lit}
    migrator = sa.create_engine(town.engine.url, poolclass=sa.NullPool)
    with migrator.begin() as connection:
        connection.execute(sa.text("ALTER TABLE lamp ADD COLUMN height_m integer"))
    assert {found(town, lit.id) for _ in range(20)} == {lit}


def test_rows_are_locked_until_the_unit_of_work_ends(town: Database) -> None:
    one, other = (Lamp(id=uuid4(), colour=Colour.COLD) for _ in range(2))
    put(town, one, other)
    free = "ORDER BY id FOR UPDATE SKIP LOCKED"
    with town.writing(NOBODY) as uow:
        uow.store(Lamps).get(one.id)
        with town.writing(NOBODY) as second:
            assert second.store(Lamps).lock_where(free, {}) == [other]
    with town.writing(NOBODY) as uow:
        assert len(uow.store(Lamps).lock_where(free, {})) == 2


def test_an_upsert_replaces_what_was_never_read(town: Database) -> None:
    for length_m in (100, 200):
        with town.writing(NOBODY) as uow:
            uow.store(Streets).put(("桥头", "西街"), Street(length_m))
    assert rows(town, street) == [{"town": "桥头", "name": "西街", "length_m": 200}]


def test_a_key_of_several_columns_finds_its_own_row(town: Database) -> None:
    keys = [("a", "x"), ("a", "y"), ("b", "x")]
    with town.writing(NOBODY) as uow:
        for length_m, key in enumerate(keys):
            uow.store(Streets).put(key, Street(length_m))
    with town.writing(NOBODY) as uow:
        uow.store(Streets).prefetch([*keys, ("b", "y")])
        assert [uow.store(Streets).get(key) for key in (*keys, ("b", "y"))] == [*map(Street, range(3)), None]


@pytest.mark.parametrize("store", [Mayors, Streets])
def test_no_keys_find_nothing(town: Database, store) -> None:
    with town.writing(NOBODY) as uow:
        assert store.find(uow.connection, []) == {}


def test_nothing_stands_under_a_key_that_postgresql_cannot_hold(town: Database) -> None:
    with town.writing(NOBODY) as uow:
        uow.store(Mayors).put("桥头", Line("hello"))
    with town.writing(NOBODY) as uow:
        uow.store(Mayors).prefetch(["桥头", "a\0b"])
        assert (uow.store(Mayors).get("桥头"), uow.store(Mayors).get("a\0b")) == (Line("hello"), None)


def test_a_journal_adds_its_rows_in_order(town: Database) -> None:
    with town.writing(NOBODY) as uow:
        for words in ("one", "two", "three"):
            uow.store(Diary).append(Line(words))
    assert [row["words"] for row in rows(town, diary)] == ["one", "two", "three"]
