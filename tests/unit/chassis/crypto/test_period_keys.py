"""Keys that are destroyed after a while, and what they had encrypted."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

import pytest

from chassis.crypto.period_keys import (
    PERIOD,
    UNREADABLE_AFTER,
    DestroyedKeyError,
    PeriodKeys,
    compute_period,
    generate_file,
    read,
    replace,
)
from chassis.crypto.sealing import ColumnRef, NoSealingKeysError, UnsealableError, Vault
from chassis.crypto.transit import seal_for

HERE = ColumnRef("person", UUID(int=1), "phone")
KEYS, INDEX = f"1:{'1' * 64}", "a" * 64
NOW = datetime.now(UTC)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    replace(tmp_path / "period-keys.json", generate_file())
    return tmp_path / "period-keys.json"


def vault(path: Path) -> Vault:
    return Vault.parse(KEYS, INDEX, str(path))


def pass_a_period(here: Vault, at: datetime) -> None:
    here.settle(here.advance_period(at))


def test_a_value_opens_for_a_period_more_and_then_never_again(path: Path) -> None:
    here = vault(path)
    sealed = here.seal("19900000001", HERE)
    pass_a_period(here, NOW)
    pass_a_period(here, NOW + PERIOD)
    assert here.open(sealed, HERE) == vault(path).open(sealed, HERE) == "19900000001"
    pass_a_period(here, NOW + 2 * PERIOD)
    for each in (here, vault(path)):
        with pytest.raises(UnsealableError, match="destroyed"):
            each.open(sealed, HERE)


def test_an_old_copy_of_the_file_opens_what_was_encrypted_later(path: Path, tmp_path: Path) -> None:
    copy = tmp_path / "copy.json"
    replace(copy, read(path))
    here = vault(path)
    for periods in range(4):
        pass_a_period(here, NOW + periods * PERIOD)
    assert read(path).key != read(copy).key
    assert vault(copy).open(here.seal("19900000001", HERE), HERE) == "19900000001"
    with pytest.raises(DestroyedKeyError):
        read(path).derive_key(read(copy).period)


def test_a_person_is_found_while_everything_is_encrypted_again(path: Path) -> None:
    before = Vault.parse(KEYS, INDEX).compute_person_index("19900000001", column="phone")
    here = vault(path)
    assert before in here.list_person_indexes("19900000001", column="phone")
    first = here.compute_person_index("19900000001", column="phone")
    pass_a_period(here, NOW)
    assert here.list_person_indexes("19900000001", column="phone") == (first,)
    here.advance_period(NOW + PERIOD)
    assert here.list_person_indexes("19900000001", column="phone") == (
        here.compute_person_index("19900000001", column="phone"),
        first,
    )
    pass_a_period(here, NOW + PERIOD)
    assert first not in here.list_person_indexes("19900000001", column="phone")


def test_a_file_that_was_sent_before_a_new_period_can_be_read(path: Path) -> None:
    here = vault(path)
    sent = seal_for(here.recipient().public, b"a file")
    here.advance_period(NOW + PERIOD)
    assert here.recipient().public != vault(path).recipient().public
    assert here.open_file(sent, max_bytes=10) == b"a file"


def test_a_clock_that_goes_back_brings_no_earlier_period_back(path: Path) -> None:
    here = vault(path)
    later = here.advance_period(NOW + 3 * PERIOD)
    assert here.advance_period(NOW) == later == compute_period(NOW + 3 * PERIOD)


def test_who_was_deleted_is_remembered_as_long_as_a_backup_can_name_them(path: Path) -> None:
    one, other = UUID(int=1), UUID(int=2)
    keys = PeriodKeys(path)
    keys.record_deleted({one: NOW}, now=NOW)
    keys.record_deleted({other: NOW + UNREADABLE_AFTER}, now=NOW + UNREADABLE_AFTER)
    assert read(path).deleted.keys() == {one, other}
    keys.record_deleted({}, now=NOW + UNREADABLE_AFTER + timedelta(seconds=1))
    assert read(path).deleted.keys() == {other}


@pytest.mark.parametrize("content", [None, "{}", '{"period": 1, "key": 2}'])
def test_a_process_without_a_fit_file_does_not_start(tmp_path: Path, content: str | None) -> None:
    path = tmp_path / "period-keys.json"
    if content is not None:
        path.write_text(content)
    with pytest.raises(NoSealingKeysError, match="cannot be read"):
        vault(path)
