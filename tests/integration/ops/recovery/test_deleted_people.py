"""Sixty days after a deletion no backup can name the person, and a younger one does not bring them back."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from uuid import UUID, uuid4

import pytest
from click.testing import CliRunner

from chassis.context import Context
from chassis.crypto.period_keys import PERIOD, UNREADABLE_AFTER
from chassis.crypto.sealing import ColumnRef, UnsealableError
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.vocabulary import Role
from ops.cell import DATABASES, Cell
from ops.cli import main
from ops.recovery import keys, nameless
from ops.recovery.restore import Restore
from ops.runtime.display import Display
from ops.runtime.processes import build_person_key_variables
from ops.servers.servers import Servers
from services.registry.privacy.deletion import delete_person, reapply_deletions
from services.registry.privacy.key_rotation import reseal
from services.registry.residents.people import reads
from services.registry.residents.people.settings import get_person_settings
from services.registry.service import COMMANDS
from tests.integration.ops.recovery.test_recovery import databases_of, tell
from tests.integration.ops.recovery.test_recovery import rows as rows_of
from tests.support.backups import write_backup
from tests.support.messages import a_command, rows
from tests.support.patience import patient_database
from tests.support.places import seed_with_places
from tests.support.servers import remove, temporary_cell
from tests.unit.registry.neighbours import registering

pytestmark = pytest.mark.extended

QUIET = Display(quiet=True)
CLERK = Principal(subject="clerk", roles=frozenset({Role.CLERK}), scope={"community": "c02"})
HOME, PHONE = "c02-g01-s01-d1-h101", "19912340001"


@contextmanager
def registry_of(cell: Cell, servers: Servers) -> Iterator[Database]:
    """Be the registry of a cell, with the keys that it has now."""
    with pytest.MonkeyPatch.context() as patch:
        for name, value in (build_person_key_variables(cell) | {"QIAOTOU_MODE": "test"}).items():
            patch.setitem(os.environ, name, value)
        get_person_settings.cache_clear()
        database = patient_database(servers.databases.url("registry"), source="registry")
        yield database
        database.close()
    get_person_settings.cache_clear()


def let_pass(database: Database, time: timedelta) -> None:
    """Have as much time passed since the beginning, and everything encrypted again."""
    with database.engine.begin() as connection:
        set_offset(connection, time, mode="test")
    assert [reseal(database), reseal(database)][1] == 0


def holders(database: Database) -> list[UUID]:
    with database.reading() as connection:
        indexes = get_person_settings().vault.list_person_indexes(PHONE, column="phone")
        return list(reads.find_by_number(connection, indexes))


@pytest.fixture
def cells() -> Iterator[tuple[Cell, Cell]]:
    """A cell to back up, and an empty one."""
    made = [temporary_cell(name) for name in ("before", "after")]
    yield made[0][1], made[1][1]
    for folder, _ in made:
        remove(folder)


def test_no_backup_can_name_a_deleted_person_for_long(
    cells: tuple[Cell, Cell], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell, other = cells
    out, copy = cell.folder.parent / "out", cell.folder.parent / "keys.json"
    asked = registering(HOME, name="欧阳小花", phone=PHONE)
    with databases_of(cell) as servers:
        servers.databases.create()
        for service in DATABASES:
            servers.databases.migrate(service)
        with registry_of(cell, servers) as registry:
            seed_with_places(registry)
            COMMANDS.process(registry, [a_command(asked, CLERK)])
            assert (reseal(registry), holders(registry)) == (0, [asked.person_id])
            write_backup(cell, out, copy)

            with registry.writing(Context.for_system()) as uow:
                delete_person(uow, asked.person_id, at=uow.now)
            reapply_deletions(registry)
            let_pass(registry, PERIOD)
            keys.write(keys.collect_from_cell(cell), copy)

            # The backup is 29 days old: it can be restored, and the person is deleted there too.
            Restore(other, QUIET).run(out, copy)
            with databases_of(other) as theirs, registry_of(other, theirs) as restored:
                assert holders(restored) == [asked.person_id]
                reapply_deletions(restored)
                assert holders(restored) == []
                assert rows(restored, "SELECT count(*) FROM person") == [(0,)]

        with registry_of(cell, servers) as registry:
            let_pass(registry, UNREADABLE_AFTER)
            keys.write(keys.collect_from_cell(cell), copy)

    # Somebody who has the old backup and all keys there are cannot read the name, nor guess the phone.
    third_folder, third = temporary_cell("third")
    monkeypatch.setattr(nameless, "remove_unreadable", lambda *_, **__: None)
    Restore(third, QUIET).run(out, copy)
    with databases_of(third) as theirs, registry_of(third, theirs) as restored:
        ((name, phone_index),) = rows(restored, "SELECT name, phone_index FROM person")
        vault = get_person_settings().vault
        with pytest.raises(UnsealableError, match="destroyed"):
            vault.open(bytes(name), ColumnRef("person", asked.person_id, "name"))
        known = {*vault.list_person_indexes(PHONE, column="phone"), vault.index(PHONE, column="phone")}
        assert bytes(phone_index) not in known
    remove(third_folder)


def test_a_backup_whose_key_is_gone_brings_people_back_nameless(cells: tuple[Cell, Cell]) -> None:
    cell, other = cells
    out, copy = cell.folder.parent / "out", cell.folder.parent / "keys.json"
    asked = registering(HOME, name="欧阳小花", phone=PHONE)
    with databases_of(cell) as servers:
        servers.databases.create()
        for service in DATABASES:
            servers.databases.migrate(service)
        with registry_of(cell, servers) as registry:
            seed_with_places(registry)
            COMMANDS.process(registry, [a_command(asked, CLERK)])
            write_sealed_rows(registry)
            tell(servers, "a case", range(1, 4))
            places = rows(registry, "SELECT count(*) FROM place")
            assert reseal(registry) == 0
            write_backup(cell, out, copy)
            let_pass(registry, UNREADABLE_AFTER)
            keys.write(keys.collect_from_cell(cell), copy)

    ran = CliRunner().invoke(
        main, ["restore", "--cell", str(other.folder), str(out), "--keys", str(copy), "--live"]
    )
    # The resident and the caller.
    assert "was destroyed: 2." in " ".join(ran.output.split()), ran.output
    with databases_of(other) as theirs, registry_of(other, theirs) as restored:
        assert rows_of(theirs, "intake", "SELECT count(*) FROM outbox") == [(3,)]
        assert rows(restored, "SELECT count(*) FROM place") == places
        left = "SELECT FROM person UNION SELECT FROM residence UNION SELECT FROM noted_caller"
        assert rows(restored, left) == []
        [(agreement, contact)] = rows(restored, "SELECT agreement_id, contact FROM agreement")
        vault = get_person_settings().vault
        assert vault.open(bytes(contact), ColumnRef("agreement", agreement, "contact")) == "—"
        # Nothing unreadable is left, and a younger backup would not lose these people.
        assert reseal(restored) == 0
        reapply_deletions(restored)
        assert keys.collect_from_cell(other).periods.deleted == {}

        again = registering(HOME, name="欧阳小花", phone=PHONE)
        COMMANDS.process(restored, [a_command(again, CLERK)])
        assert holders(restored) == [again.person_id]


def write_sealed_rows(registry: Database) -> None:
    """Write a caller, who is personal data, and an agreement, which only names a contact."""
    row, seal = uuid4(), get_person_settings().vault.seal
    with registry.engine.begin() as connection:
        connection.exec_driver_sql(
            "INSERT INTO agreement (agreement_id, community, state, unit, contact, starts_on, ends_on, "
            "part_time_seat) VALUES (%s, 'c02', 'draft', '', %s, now(), now(), false)",
            (row, seal("王主任", ColumnRef("agreement", row, "contact"))),
        )
        connection.exec_driver_sql(
            "INSERT INTO noted_caller VALUES (%s, %s, NULL, 'hotline', now() + interval '1 year')",
            (row, seal(PHONE, ColumnRef("noted_caller", row, "phone"))),
        )
