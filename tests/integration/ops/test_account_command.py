"""`./qiaotou account` on databases of its own."""

import json
from collections.abc import Callable, Iterator
from datetime import timedelta

import pytest
from click.testing import CliRunner, Result

from contracts.registry.views.accounts import AccountView
from demo.district.seed import seed as seed_demo
from gateway.answers import Account
from gateway.auth.repository import SqlSessions
from gateway.auth.session_values import STAFF, Session
from gateway.auth.sessions import Sessions
from ops.admin import accounts
from ops.admin.accounts import AccountAdmin
from ops.commands.account import commands
from services.registry import demo
from services.registry.accounts.passwords import get_password_hasher
from services.registry.residents.people.settings import get_person_settings
from tests.integration.registry.staffing import accept, sign_in
from tests.support.patience import patient_database

SITE = "https://qiaotou.district.example"
ENVIRONMENT = {
    "QIAOTOU_ARGON2": "1,8,1",
    "QIAOTOU_SEALING_KEYS": f"1:{'1' * 64}",
    "QIAOTOU_INDEX_KEY": "a" * 64,
    "QIAOTOU_MODE": "test",
}
INVITING = ("--name", "张三", "--role", "grid_worker", "--grid", "c01-g01")


class District:
    """The databases of registry and gateway, and the command on them."""

    def __init__(self, urls: dict[str, str]) -> None:
        self.url = urls.__getitem__
        self.registry, self.gateway = (
            patient_database(self.url(service), source=service, pool_size=2)
            for service in ("registry", "gateway")
        )

    def run(self, name: str, *arguments: str) -> Result:
        return CliRunner().invoke(commands.commands[name], arguments, obj=AccountAdmin(self, site=SITE))

    def said(self, *arguments: str) -> str:
        done = self.run(*arguments)
        assert done.exit_code == 0, done.output or done.exception
        return done.output

    def accept(self, printed: str) -> str:
        site, _, token = printed.splitlines()[0].partition("#")
        assert site == f"{SITE}/invitation"
        return accept(self.registry, token)

    def session_of(self, login: str) -> Session:
        account = Account(
            account_id=str(demo.derive_account_id(login)),
            display_name=login,
            roles=("clerk",),
            community=None,
            grid=None,
            department=None,
        )
        sessions = Sessions(SqlSessions(self.gateway), lifetime=timedelta(hours=1))
        return sessions.open(account=account, kind=STAFF)[1]

    def lasts(self, session: Session) -> Session | None:
        return SqlSessions(self.gateway).find(session.token_hash)


@pytest.fixture
def district(database: Callable[[str], str], monkeypatch: pytest.MonkeyPatch) -> Iterator[District]:
    monkeypatch.setattr(accounts, "CACHED_S", 0)
    for name, value in ENVIRONMENT.items():
        monkeypatch.setenv(name, value)
    for cached in (get_password_hasher, get_person_settings):
        cached.cache_clear()
    made = District({service: database(service) for service in ("registry", "gateway")})
    seed_demo(made.registry, mode="test", district="140303")
    yield made
    made.registry.close()
    made.gateway.close()
    for cached in (get_password_hasher, get_person_settings):
        cached.cache_clear()


def test_an_operator_at_the_machine_invites_somebody_by_a_printed_link(district: District) -> None:
    assert district.accept(district.said("invite", "zhang.san", *INVITING)) == "zhang.san"
    signed_in = sign_in(district.registry)
    assert isinstance(signed_in, AccountView)
    assert (signed_in.roles, signed_in.community, signed_in.grid) == (("grid_worker",), "c01", "c01-g01")
    (listed,) = json.loads(district.said("list", "--place", "c01-g01", "--json"))[1:]
    assert (listed["login"], listed["state"]) == ("zhang.san", "active")
    assert "zhang.san" in district.said("list", "--role", "grid_worker")


def test_a_lost_administrators_password_is_reset_at_the_machine(district: District) -> None:
    session = district.session_of("operator")
    printed = district.said("reset-password", "operator")
    assert sign_in(district.registry, "operator", demo.PASSWORD) == "wrong_credentials"
    assert district.lasts(session) is None
    assert district.accept(printed) == "operator"
    assert isinstance(sign_in(district.registry, "operator"), AccountView)


def test_somebody_leaves_and_a_successor_takes_over_in_open_sessions_too(district: District) -> None:
    leaver, successor = district.session_of("committee-c01"), district.session_of("inspector")
    assert "Nobody else has this role there" in str(district.run("close", "committee-c01").exception)
    closing = ("close", "committee-c01", "--successor", "inspector")
    assert "appoint them too" in str(district.run(*closing).exception)
    assert district.said(*closing, "--appoint").endswith("inspector takes over.\n")
    assert district.lasts(leaver) is None
    kept = district.lasts(successor)
    assert kept is not None
    assert [each.roles for each in kept.appointments] == [("inspector",), ("committee",)]


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("reset-password", "nobody"), "There is no account nobody; ./qiaotou account list shows them all."),
        (("close", "operator"), "Nobody else could administer accounts"),
        (("invite", "operator", *INVITING), "(this login is taken)"),
        (("invite", "x", *INVITING), "(3 to 64 of a-z, 0-9, dot, dash and underscore)"),
        (("invite", "li.si", "--name", "李四", "--role", "clerk"), "(one of these roles needs one)"),
    ],
)
def test_what_cannot_be_done_is_said_in_one_sentence(
    district: District, arguments: tuple[str, ...], reason: str
) -> None:
    assert reason in str(district.run(*arguments).exception)
