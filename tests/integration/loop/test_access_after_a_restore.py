"""Databases are copied, access is taken away, and the copies are put to work as a restore does it."""

import io
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from rich.console import Console

from chassis.crypto.period_keys import read
from chassis.local_time import to_local_day
from demo.http_client import RefusedError
from gateway import tokens
from gateway.app import create_app
from gateway.app_services import close
from gateway.auth.repository import SqlSessions
from gateway.background.access import record_access
from gateway.settings import GatewaySettings
from ops.cell import Cell
from ops.recovery import access
from ops.runtime import period_keys
from ops.runtime.display import Display
from services.intake.restored import repeat_marks
from services.registry.accounts import identity_repository, second_factor_repository
from services.registry.accounts.repository import find_by_login
from services.registry.demo import OPERATOR, PASSWORD, RESIDENT, WORKER
from services.registry.residents.people.settings import get_person_settings
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.inline_cell import SERVICES, InlineCell
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, Desk
from tests.integration.loop.test_todos import dispatch, report
from tests.support.messages import rows
from tests.support.patience import patient_database

desk = test_stopped_writes.desk

CLERKS = {"roles": ["clerk"], "community": "c02"}
NEXT_MONTH = (to_local_day(datetime.now(UTC)) + timedelta(days=30)).isoformat()
NEW_PASSWORD, SECRET = "Lantern-over-the-river", "JBSWY3DPEHPK3PXP"
STAFF = ("leaver", "changer", "demoted", "moved", "limited", "linked", "lost-phone", "new-factor", "same")


def invite(desk, login, *appointments):
    terms = {"login": login, "display_name": "池巧云", "appointments": appointments or [CLERKS]}
    opened = desk.post(OPERATOR, "/accounts", terms)
    return opened["account"]["account_id"], opened["invitation"]["link"].partition("#")[2]


def accept(desk, token):
    desk._client.post(f"{API}/invitations/accept", {"token": token, "password": NEW_PASSWORD[::-1]})


def sign_in(desk, login, password=NEW_PASSWORD[::-1]):
    return desk._client.post(f"{API}/sessions", {"login": login, "password": password})


@contextmanager
def open_desk(urls, media):
    with ExitStack() as stack:
        cell = InlineCell(
            {
                name: stack.enter_context(closing(patient_database(urls[name], source=name)))
                for name in SERVICES
            }
        )
        cell.skip_stored_events()
        app = create_app(GatewaySettings(database_url=urls["gateway"], media_dir=str(media)), cell)
        stack.callback(close, app)
        yield Desk(app, cell)


@pytest.fixture(scope="module")
def folder(tmp_path_factory, cell):  # It is seeded before the keys change
    made = Cell(tmp_path_factory.mktemp("cell"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QIAOTOU_PERIOD_KEYS", str(period_keys.ensure_file(made)))
        get_person_settings.cache_clear()
        yield made
    get_person_settings.cache_clear()


def prepare(desk, folder):
    """Give out the access that the backup holds."""
    before = SimpleNamespace(ids={}, sessions=SqlSessions(desk._database))
    for login in STAFF:
        roles = {"roles": ["clerk", "archivist"]} if login == "demoted" else {}
        before.ids[login], token = invite(desk, login, CLERKS | roles)
        accept(desk, token)
    before.ids["invited"], before.invitation = invite(desk, "invited")
    with desk.cell.databases["registry"].engine.begin() as connection:
        for login in ("linked", "same"):
            identity_repository.link(connection, before.ids[login], issuer="city", subject=login)
        add_factor(connection, before.ids["lost-phone"])
    before.tokens = {code: tokens.issue(before.sessions, code) for code in ("CGJ", "MZJ")}
    before.tokens["app"] = tokens.issue_key(before.sessions, "city-app")
    before.passwords = {
        code: folder.secrets.ensure(f"broker:department.{code}") for code in ("CGJ", "MZJ", "SWJ")
    }
    for code in before.passwords:
        (folder.departments / f"{code}.env").touch()
    (before.marked, before.order), before.lifted = dispatch(desk), report(desk)
    return before


def add_factor(connection, account_id):
    second_factor_repository.offer(connection, account_id, SECRET)
    second_factor_repository.accept(connection, account_id, SECRET, step=0, codes=["AAAA"])


def take_away(desk, folder, before):
    ids = before.ids
    desk.post(OPERATOR, f"/accounts/{ids['leaver']}/close", {"unattended": True})
    change = {"current": NEW_PASSWORD[::-1], "new": NEW_PASSWORD}
    desk._client.post(f"{API}/me/password", change, token=sign_in(desk, "changer")["token"])
    for login, post in (
        ("demoted", {}),
        ("moved", {"community": "c03"}),
        ("limited", {"last_day": NEXT_MONTH}),
    ):
        desk.post(OPERATOR, f"/accounts/{ids[login]}/change", {"appointments": [CLERKS | post]})
    accept(desk, before.invitation)
    desk.post(OPERATOR, f"/accounts/{ids['linked']}/invitations", {})
    desk.post(OPERATOR, f"/accounts/{ids['lost-phone']}/invitations", {"remove_second_factor": True})
    with desk.cell.databases["registry"].engine.begin() as connection:
        add_factor(connection, ids["new-factor"])
    tokens.revoke(before.sessions, "CGJ")
    tokens.revoke_keys(before.sessions, "city-app")
    period_keys.end_password(folder, before.passwords["CGJ"])
    for case in (before.marked, before.lifted, report(desk)):
        desk.post(RESIDENT, f"{case}/confidentiality", {})
    record_access(before.sessions, desk.cell)
    desk.post(RESIDENT, f"{before.lifted}/confidentiality/lifting", {})
    record_access(before.sessions, desk.cell)


@pytest.fixture(scope="module")
def restored(desk, folder, databases, tmp_path_factory):
    before = prepare(desk, folder)
    record_access(before.sessions, desk.cell)
    backup = datetime.now(UTC)
    for each in (*desk.cell.databases.values(), desk._database):
        each.close()
    names = (*SERVICES, "gateway")
    urls = {name: databases.copy(f"test_inline_{name}", f"test_backup_{name}", owner=name) for name in names}
    take_away(desk, folder, before)

    with open_desk(urls, tmp_path_factory.mktemp("media")) as after, pytest.MonkeyPatch.context() as patch:
        marks = read(period_keys.get_path(folder)).access.marks
        patch.setattr(access, "build_environment", lambda *_, **__: {})
        patch.setattr(
            access, "run_module", lambda *_: str(repeat_marks(after.cell.databases["intake"], marks))
        )

        def withdraw():
            display = Display()
            display.console = Console(file=io.StringIO(), width=1000)
            servers = SimpleNamespace(databases=SimpleNamespace(url=urls.get))
            access.withdraw_again(folder, servers, display, mode="test", backup=backup)
            after.cell.deliver()
            return display.console.file.getvalue()

        yield SimpleNamespace(desk=after, said=withdraw(), withdraw=withdraw, **vars(before))
    for name in names:
        databases.drop(f"test_backup_{name}")


def get_account(restored, login):
    with restored.desk.cell.databases["registry"].reading() as connection:
        return find_by_login(connection, login).account


@pytest.mark.parametrize("login", ["leaver", "changer", "linked", "lost-phone", "new-factor"])
def test_the_password_of_the_backup_is_refused(restored, login):
    with pytest.raises(RefusedError, match="wrong_credentials"):
        sign_in(restored.desk, login)


def test_a_closed_account_stays_closed(restored):
    assert get_account(restored, "leaver").closed_at
    assert "stay closed: leaver." in restored.said


def test_who_has_no_password_is_named_and_can_be_invited_again(restored):
    assert "no password: changer, invited, linked, lost-phone, new-factor." in restored.said
    with pytest.raises(RefusedError):
        accept(restored.desk, restored.invitation)
    issued = restored.desk.post(OPERATOR, f"/accounts/{restored.ids['invited']}/invitations", {})
    accept(restored.desk, issued["link"].partition("#")[2])
    assert sign_in(restored.desk, "invited")["token"]


def test_no_role_comes_back_and_the_others_stay(restored):
    found = {login: get_account(restored, login) for login in ("demoted", "moved", "limited", "same")}
    assert [list(each.roles) for each in found.values()] == [["clerk"], [], ["clerk"], ["clerk"]]
    assert found["limited"].appointments[0].last_day.isoformat() == NEXT_MONTH
    assert "after the backup: demoted, limited, moved." in restored.said
    assert sign_in(restored.desk, "same")["token"]
    assert sign_in(restored.desk, WORKER, PASSWORD)["token"]


def test_an_unlinked_identity_and_a_lost_second_factor_stay_gone(restored):
    registry = restored.desk.cell.databases["registry"]
    assert rows(registry, "SELECT account_id::text FROM identity") == [(restored.ids["same"],)]
    assert rows(registry, "SELECT FROM second_factor UNION ALL SELECT FROM recovery_code") == []


def test_revoked_tokens_keys_and_broker_passwords_stay_revoked(restored, folder):
    valid = SqlSessions(restored.desk._database).list_grants().values()
    assert [each.display_name for each in valid] == ["MZJ"]
    same = [
        code
        for code, old in restored.passwords.items()
        if folder.secrets.ensure(f"broker:department.{code}") == old
    ]
    assert same == sorted(each.stem for each in folder.departments.iterdir()) == ["MZJ", "SWJ"]
    assert "stays revoked: CGJ." in restored.said


def test_a_case_stays_confidential_also_for_its_department_unless_the_mark_was_lifted(restored):
    desk = restored.desk
    marks = [desk.get(DISPATCHER, case).get("confidential") for case in (restored.marked, restored.lifted)]
    assert list(map(bool, marks)) == [True, False]
    told = "SELECT count(*) FROM work_order WHERE restriction ->> 'confidential' = 'true'"
    assert rows(desk.cell.databases["dispatch"], told) == [(1,)]


def test_a_second_run_changes_nothing_and_names_the_missing_period(restored):
    said = restored.withdraw()
    assert [word for word in ("leaver", "changer", "moved", "CGJ", "stay confidential") if word in said] == []
    assert (said.count("Missing: from 20"), said.count("缺少记录的时段")) == (1, 1)


def test_the_record_has_no_name_login_account_or_secret(restored, folder):
    text = period_keys.get_path(folder).read_text()
    private = ("池巧云", "argon2", "clerk", *STAFF, *restored.ids.values(), *restored.passwords.values())
    assert [each for each in (*private, *restored.tokens.values()) if each in text] == []
