from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime, timedelta
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from click.testing import CliRunner

from chassis.data.engine import Database
from chassis.refusal import NotFound
from contracts.appointments import Appointment
from contracts.registry.views.sessions import SessionEnd
from contracts.vocabulary import Role
from gateway import tokens
from gateway.answers import Account
from gateway.auth.repository import SqlFilters, SqlSessions
from gateway.auth.session_values import DEPARTMENT, STAFF, EndedSession
from gateway.auth.sessions import Sessions
from gateway.filters import MAX_FILTERS, SavedFilter
from gateway.holds import SqlHolds
from gateway.media.capture import Capture
from gateway.media.repository import SqlTransfers, SqlUploads
from gateway.media.transfer import Transfer
from gateway.media.upload import UNUSED_KEPT, Upload
from gateway.models import metadata

CLERK = Account(
    account_id=str(uuid4()),
    display_name="张三",
    roles=("clerk", "committee"),
    community="c01",
    grid=None,
    department=None,
)

WHERE = Capture(longitude_deg=112.55, latitude_deg=37.87, taken_at=datetime(2026, 3, 2, 11, 30, tzinfo=UTC))


def an_upload(media_id: UUID, *, original_sha256: str = "a" * 64) -> Upload:
    return Upload(
        media_id=media_id,
        owner=CLERK.account_id,
        kind="photo",
        mime="image/jpeg",
        size_bytes=1234,
        width=120,
        height=80,
        sha256="b" * 64,
        original_sha256=original_sha256,
        original_path=f"original/{original_sha256[:2]}/x",
        shown_path="shown/x",
        created_at=datetime.now(UTC),
    )


def test_a_hold_is_of_whoever_came_first_until_it_ends(database: Database) -> None:
    holds, case_id = SqlHolds(database), uuid4()
    for name in ("周敏", "陈刚", "周敏"):
        held = holds.take(case_id, f"account {name}", name)
        assert held is not None
        assert held.name == "周敏"
    assert [each.name for each in holds.find([case_id, uuid4()]).values()] == ["周敏"]
    holds.release(case_id, "account 陈刚")
    assert case_id in holds.find([case_id])
    holds.release(case_id, "account 周敏")
    assert holds.find([case_id]) == {}


def test_a_hold_that_is_not_renewed_ends(database: Database) -> None:
    case_id = uuid4()
    SqlHolds(database, lasts=timedelta(0)).take(case_id, "account 1", "周敏")
    assert SqlHolds(database).find([case_id]) == {}
    held = SqlHolds(database).take(case_id, "account 2", "陈刚")
    assert held is not None
    assert held.name == "陈刚"


def test_who_open_a_case_at_the_same_moment_learn_of_each_other(database: Database) -> None:
    holds, case_id = SqlHolds(database), uuid4()
    with ThreadPoolExecutor(8) as pool:
        held = list(pool.map(lambda n: holds.take(case_id, f"account {n}", f"{n}"), range(16)))
    assert None not in held
    assert len({each.name for each in held if each is not None}) == 1


def test_the_migration_makes_what_the_models_say(database: Database) -> None:
    with database.engine.connect() as connection:
        context = MigrationContext.configure(connection, opts={"compare_type": True})
        assert compare_metadata(context, metadata) == []


def test_a_session_comes_back_as_it_was(database: Database) -> None:
    token, session = Sessions(SqlSessions(database), lifetime=timedelta(hours=1)).open(
        account=CLERK, kind=STAFF
    )
    found = Sessions(SqlSessions(database), lifetime=timedelta(hours=1)).find(token)
    assert found is not None
    assert found.session == session
    assert found.principal.has("committee")
    assert found.principal.scope == {"community": "c01"}


def test_the_database_never_sees_a_token(database: Database) -> None:
    token, _ = Sessions(SqlSessions(database), lifetime=timedelta(hours=1)).open(account=CLERK, kind=STAFF)
    with database.reading() as connection:
        rows = connection.execute(sa.text("SELECT sessions::text FROM sessions")).scalars().all()
    assert len(rows) == 1
    assert token not in rows[0]
    assert token.encode().hex() not in rows[0]


@pytest.mark.parametrize("lifetime", [timedelta(seconds=-1), timedelta(0)])
def test_a_session_past_its_end_is_not_found(database: Database, lifetime: timedelta) -> None:
    token, _ = Sessions(SqlSessions(database), lifetime=lifetime).open(account=CLERK, kind=STAFF)
    assert Sessions(SqlSessions(database), lifetime=lifetime).find(token) is None


def test_a_closed_account_is_named_as_the_reason_also_for_sessions_that_had_ended(database: Database) -> None:
    sessions = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    (open_one, _), (revoked, session) = (sessions.open(account=CLERK, kind=STAFF) for _ in range(2))
    sessions.revoke(session)
    assert [sessions.ended(each) for each in (open_one, revoked)] == [None, None]
    sessions.close_account(CLERK.account_id)
    assert sessions.find(open_one) is None
    closed = EndedSession(CLERK.account_id, SessionEnd.CLOSED)
    assert [sessions.ended(each) for each in (open_one, revoked)] == [closed, closed]


def test_a_revoked_session_is_not_found_by_another_process(database: Database) -> None:
    first = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    token, session = first.open(account=CLERK, kind=STAFF)
    first.revoke(session)
    assert Sessions(SqlSessions(database), lifetime=timedelta(hours=1)).find(token) is None


def test_a_use_is_stored_and_people_find_their_sessions_but_no_departments_tokens(database: Database) -> None:
    sessions = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    _, phone = sessions.open(account=CLERK, kind=STAFF, device="Chrome, Android")
    _, ended = sessions.open(account=CLERK, kind=STAFF)
    sessions.open(account=CLERK, kind=DEPARTMENT)
    sessions.revoke(ended)
    used = phone.with_last_use(phone.created_at + timedelta(days=20))
    for each in (used, ended.with_last_use(ended.created_at)):
        SqlSessions(database).record_use(each)
    assert sessions.list_of_account(CLERK.account_id) == [used]


def test_a_change_of_an_account_reaches_its_sessions_and_its_end_ends_them(database: Database) -> None:
    sessions = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    (here, _), (there, _) = (
        sessions.open(account=CLERK, kind=STAFF, appointments=(Appointment(roles=(Role.CLERK,)),))
        for _ in range(2)
    )
    software, _ = sessions.open(account=CLERK, kind=DEPARTMENT)
    moved = Appointment(roles=(Role.INSPECTOR,), first_day=date(2012, 6, 1))
    sessions.appoint(CLERK.account_id, display_name="李四", appointments=(moved,))
    elsewhere = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    for token in (here, there):
        found = elsewhere.find(token)
        assert found is not None
        assert (found.session.appointments, found.principal.roles) == ((moved,), {"inspector"})
        assert (found.principal.scope, found.session.display_name) == ({}, "李四")
    sessions.revoke_staff(CLERK.account_id)
    elsewhere = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    assert [elsewhere.find(token) is not None for token in (here, there, software)] == [False, False, True]


def test_an_upload_comes_back_as_it_was_and_unknown_ones_do_not(database: Database) -> None:
    uploads = SqlUploads(database)
    kept = uploads.add(an_upload(uuid4()), WHERE, b"a preview")
    assert uploads.find([kept.media_id, uuid4()]) == {kept.media_id: kept}
    assert uploads.find([]) == {}


def test_where_it_was_taken_is_told_when_asked_and_not_carried_along(database: Database) -> None:
    uploads = SqlUploads(database)
    kept = uploads.add(an_upload(uuid4()), WHERE, b"a preview")
    bare = uploads.add(an_upload(uuid4()), Capture(), b"")
    assert uploads.capture(kept.media_id) == WHERE
    assert uploads.capture(bare.media_id) == uploads.capture(uuid4()) == Capture()
    assert "37.87" not in repr(uploads.find([kept.media_id]))


def test_old_uploads_go_unless_they_are_used(database: Database) -> None:
    uploads, now = SqlUploads(database), datetime.now(UTC)
    days = {"used": 8, "unused": 8, "young": 6}
    made = {
        name: msgspec.structs.replace(
            an_upload(uuid4()), created_at=now - timedelta(days=age), shown_path=name
        )
        for name, age in days.items()
    }
    for each in made.values():
        uploads.add(each, WHERE, b"a preview")
    used, unused = made["used"].media_id, made["unused"].media_id
    assert uploads.use([used, uuid4()]) == {used}
    assert "unused" in uploads.delete_unused(older_than=UNUSED_KEPT)
    kept = uploads.find([each.media_id for each in made.values()])
    assert {each.shown_path: each.is_used for each in kept.values()} == {"used": True, "young": False}
    assert uploads.use([unused]) == frozenset()


def test_an_upload_that_does_not_say_so_counts_as_used(database: Database) -> None:
    uploads = SqlUploads(database)
    earlier = msgspec.structs.replace(an_upload(uuid4()), created_at=datetime.now(UTC) - 2 * UNUSED_KEPT)
    row = {name: value for name, value in msgspec.structs.asdict(earlier).items() if name != "is_used"}
    with database.engine.begin() as connection:
        connection.execute(sa.insert(metadata.tables["uploads"]).values(row))
    uploads.delete_unused(older_than=UNUSED_KEPT)
    assert uploads.find([earlier.media_id])[earlier.media_id].is_used


def test_sessions_that_ended_long_ago_are_deleted(database: Database) -> None:
    repository, now = SqlSessions(database), datetime.now(UTC)
    ends = {
        b"expired": now - timedelta(days=31),
        b"yesterday": now - timedelta(days=1),
        b"open": now + timedelta(1),
    }
    for token_hash, expires_at in ends.items():
        _, session = Sessions(repository, lifetime=timedelta(1)).open(account=CLERK, kind=STAFF)
        repository.add(msgspec.structs.replace(session, token_hash=token_hash, expires_at=expires_at))
    Sessions(repository, lifetime=timedelta(1)).delete_expired()
    with database.reading() as connection:
        left = {
            bytes(each) for each in connection.execute(sa.text("SELECT token_hash FROM sessions")).scalars()
        }
    assert left & set(ends) == {b"yesterday", b"open"}


def test_a_preview_is_kept_with_its_upload_and_one_that_is_missing_is_added_once(database: Database) -> None:
    uploads = SqlUploads(database)
    new, old = (uploads.add(an_upload(uuid4()), WHERE, b"a preview").media_id for _ in range(2))
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE uploads SET preview = NULL WHERE media_id = :id"), {"id": old})
    assert uploads.previews([new, old, uuid4()]) == {new: b"a preview", old: None}
    uploads.keep_previews({old: b"made later", new: b"another"})
    assert uploads.previews([new, old]) == {new: b"a preview", old: b"made later"}


def test_of_eight_uploads_at_once_under_one_id_one_is_kept(database: Database) -> None:
    uploads, media_id = SqlUploads(database), uuid4()
    offered = [an_upload(media_id, original_sha256=str(n) * 64) for n in range(8)]
    with ThreadPoolExecutor(4) as pool:
        kept = list(pool.map(lambda each: uploads.add(each, WHERE, b"a preview"), offered))
    assert len({each.original_sha256 for each in kept}) == 1


def test_a_departments_token_speaks_for_the_department_until_it_is_revoked(database: Database) -> None:
    repository = SqlSessions(database)
    first, second = tokens.issue(repository, "CGJ"), tokens.issue(repository, "CGJ")
    other = tokens.issue(repository, "GAJ")
    found = [Sessions(repository, lifetime=timedelta(1)).find(token) for token in (first, second, other)]
    subjects = [each.principal.subject for each in found if each is not None]
    assert subjects[0] == subjects[1] != subjects[2]
    assert found[0] is not None
    assert found[0].principal.scope == {"department": "CGJ"}
    assert found[0].principal.roles == {"department"}
    assert tokens.revoke(repository, "CGJ") == 2
    again = [Sessions(repository, lifetime=timedelta(1)).find(token) for token in (first, second, other)]
    assert [each is None for each in again] == [True, True, False]


def test_a_programs_keys_are_revoked_together_and_those_of_others_stay(database: Database) -> None:
    repository = SqlSessions(database)
    keys = [tokens.issue_key(repository, program) for program in ("city-app", "city-app", "12345")]
    found = [Sessions(repository, lifetime=timedelta(1)).find(key) for key in keys]
    assert [each and each.session.kind for each in found] == ["program"] * 3
    assert tokens.revoke_keys(repository, "city-app") == 2
    again = [Sessions(repository, lifetime=timedelta(1)).find(key) for key in keys]
    assert [each is None for each in again] == [True, True, False]


def test_when_a_department_goes_its_people_go_with_its_software_and_nobody_else(database: Database) -> None:
    sessions = Sessions(SqlSessions(database), lifetime=timedelta(hours=1))
    officer = msgspec.structs.replace(
        CLERK, account_id=str(uuid4()), roles=("department",), community=None, department="LYJ"
    )
    gone = [tokens.issue(SqlSessions(database), "LYJ"), sessions.open(account=officer, kind=STAFF)[0]]
    stay = [tokens.issue(SqlSessions(database), "GAF"), sessions.open(account=CLERK, kind=STAFF)[0]]
    assert SqlSessions(database).revoke_at("LYJ") == 2
    assert [sessions.find(token) is None for token in (*gone, *stay)] == [True, True, False, False]


def test_the_command_prints_a_token_that_works(database: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tokens, "_open_session_repository", lambda: SqlSessions(database))
    printed = CliRunner().invoke(tokens.main, ["issue", "--department", "CGJ", "--days", "1"])
    assert printed.exit_code == 0, printed.output
    found = Sessions(SqlSessions(database), lifetime=timedelta(1)).find(printed.output.strip())
    assert found is not None
    assert msgspec.structs.asdict(found.session)["kind"] == "department"
    ended = CliRunner().invoke(tokens.main, ["revoke", "--department", "CGJ"])
    assert ended.output == "1 revoked\n"


def a_filter(name: str, **parameters: str) -> SavedFilter:
    return SavedFilter(name=name, list="cases", parameters=parameters)


def test_a_filter_is_kept_replaced_and_forgotten_for_its_owner_alone(database: Database) -> None:
    filters = SqlFilters(database)
    assert filters.keep("a", a_filter("待核查", state="answered"))
    assert filters.keep("a", a_filter("待核查", state="checked"))
    assert filters.keep("a", a_filter("b"))
    assert filters.keep("z", a_filter("待核查", grid="c01-g01"))
    assert a_filter("待核查", state="checked") in filters.all("a")
    assert {each.name for each in filters.all("a")} == {"b", "待核查"}
    filters.delete("a", "待核查")
    assert "待核查" not in [each.name for each in filters.all("a")]
    assert filters.all("z") == (a_filter("待核查", grid="c01-g01"),)


def test_two_requests_do_not_both_find_room_for_the_last_filter(database: Database) -> None:
    filters = SqlFilters(database)
    for number in range(MAX_FILTERS - 1):
        filters.keep("a", a_filter(f"f{number}"))
    with ThreadPoolExecutor(4) as pool:
        kept = list(pool.map(lambda number: filters.keep("a", a_filter(f"last{number}")), range(4)))
    assert sorted(kept) == [False, False, False, True]
    assert len(filters.all("a")) == MAX_FILTERS
    assert filters.keep("a", a_filter("f0", state="closed"))
    assert a_filter("f0", state="closed") in filters.all("a")


def a_transfer(*, hours: float = 24, length: int = 100, owner: str = CLERK.account_id) -> Transfer:
    return Transfer(
        transfer_id=uuid4(),
        owner=owner,
        media_id=uuid4(),
        length_bytes=length,
        offset_bytes=0,
        metadata="filename YQ==",
        path=f"incoming/aa/{uuid4().hex}",
        expires_at=datetime.now(UTC) + timedelta(hours=hours),
    )


def nothing() -> None:
    pass


def test_a_transfer_comes_back_as_it_was_and_the_first_under_its_id_stays(database: Database) -> None:
    transfers = SqlTransfers(database)
    kept = transfers.add(a_transfer())
    assert transfers.find(kept.transfer_id) == kept
    again = msgspec.structs.replace(kept, path="incoming/bb/another", length_bytes=7)
    assert transfers.add(again) == kept
    assert transfers.find(uuid4()) is None


def test_an_offset_moves_from_where_it_stands_and_after_the_bytes(database: Database) -> None:
    transfers, seen = SqlTransfers(database), []
    kept = transfers.add(a_transfer())

    def write() -> None:
        found = transfers.find(kept.transfer_id)
        seen.append(found.offset_bytes if found else None)

    assert transfers.extend(kept.transfer_id, at=0, length=60, write=write)
    assert not transfers.extend(kept.transfer_id, at=0, length=60, write=write)
    assert transfers.extend(kept.transfer_id, at=60, length=40, write=write)
    assert seen == [0, 60]

    def disk_full() -> None:
        raise OSError("no space left")

    fresh = transfers.add(a_transfer())
    with pytest.raises(OSError, match="no space"):
        transfers.extend(fresh.transfer_id, at=0, length=10, write=disk_full)
    assert transfers.find(fresh.transfer_id) == fresh


def test_of_eight_that_go_on_from_one_offset_one_does(database: Database) -> None:
    transfers, written = SqlTransfers(database), []
    kept = transfers.add(a_transfer())

    def extend(each: int) -> bool:
        return transfers.extend(kept.transfer_id, at=0, length=10, write=lambda: written.append(each))

    with ThreadPoolExecutor(4) as pool:
        moved = list(pool.map(extend, range(8)))
    assert sum(moved) == len(written) == 1
    assert moved[written[0]]


def test_a_transfer_past_its_end_is_not_there_and_makes_room(database: Database) -> None:
    transfers = SqlTransfers(database)
    past, young = transfers_past(transfers), transfers.add(a_transfer())
    assert transfers.find(past.transfer_id) is None
    with pytest.raises(NotFound):
        transfers.extend(past.transfer_id, at=0, length=1, write=nothing)
    anew = msgspec.structs.replace(past, path="incoming/cc/anew", expires_at=young.expires_at)
    assert transfers.add(anew) == anew
    other = transfers_past(transfers)
    assert transfers.delete_expired() == [other.path]
    assert transfers.find(young.transfer_id) == young


def transfers_past(transfers: SqlTransfers) -> Transfer:
    """A transfer that is past its end."""
    past = a_transfer(hours=-1)
    with pytest.raises(NotFound):
        transfers.add(past)
    return past


def test_what_is_refused_or_given_up_does_not_go_on_and_does_not_count(database: Database) -> None:
    transfers = SqlTransfers(database)
    refused, dropped, whole, open_one = (transfers.add(a_transfer()) for _ in range(4))
    transfers.add(a_transfer(owner=str(uuid4())))
    assert transfers.count_open(CLERK.account_id) == 4
    transfers.refuse(refused.transfer_id, "media_type_refused")
    transfers.delete(dropped.transfer_id)
    transfers.extend(whole.transfer_id, at=0, length=100, write=nothing)
    assert transfers.count_open(CLERK.account_id) == 1
    found = transfers.find(refused.transfer_id)
    assert found is not None
    assert found.refused == "media_type_refused"
    for each in (refused, dropped):
        with pytest.raises(NotFound):
            transfers.extend(each.transfer_id, at=0, length=1, write=nothing)
    assert transfers.extend(open_one.transfer_id, at=0, length=1, write=nothing)
