"""The gateway and an identity provider on this machine. Registry's part has tests of its own."""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit
from uuid import uuid4

import pytest
from joserfc.jwk import ECKey, OctKey
from werkzeug.test import TestResponse

from chassis.rpc_client import RemoteRefusal
from contracts.registry.views.accounts import AccountView
from gateway.auth.limits import limiter
from gateway.http.refusals import IdentityNotVerified
from gateway.identity.provider import IdentityProvider
from gateway.identity.settings import read_provider_settings
from gateway.settings import GatewaySettings
from tests.component.gateway.cell import Cell, code_of
from tests.component.gateway.test_desk_security import lock_in, sign_in
from tests.support.identity_provider import CLIENT, Provider, identity_provider
from tests.support.token_issuer import Issuer, issuing

pytestmark = pytest.mark.extended

ZHANG = {"sub": "248289761001", "preferred_username": "zhang.san", "amr": ["pwd", "otp"]}
THREADS = 8
FOUND = AccountView(
    account_id=uuid4(),
    login="zhang.san",
    display_name="张三",
    roles=("clerk",),
    community="c01",
    grid=None,
    department=None,
)


@pytest.fixture(scope="module")
def provider() -> Iterator[Provider]:
    with identity_provider(ZHANG) as running:
        yield running


@pytest.fixture
def issuer() -> Iterator[Issuer]:
    with issuing() as running:
        yield running


@pytest.fixture
def cell(provider: Provider, tmp_path: Path) -> Iterator[Cell]:
    yield a_cell(provider, tmp_path)
    limiter.reset()


@pytest.fixture
def forged(issuer: Issuer, tmp_path: Path) -> Iterator[Cell]:
    """Give a gateway whose provider signs what a test wants."""
    yield a_cell(issuer, tmp_path)
    limiter.reset()


def a_cell(provider: Provider | Issuer, folder: Path) -> Cell:
    made = Cell(folder, threads=THREADS, **provider.settings)
    made.rpc.tell("registry", "sign_in_by_provider", FOUND)
    return made


def begin(cell: Cell) -> str:
    """Begin to sign in; return the address where that goes on."""
    answer = cell.post("/sessions/provider", key=None)
    assert answer.status_code == 200, answer.text
    return str(answer.get_json()["url"])


def accept(cell: Cell, answer: dict[str, str], **more: Any) -> TestResponse:
    body = {"authorization_code": answer["code"], "state": answer["state"], **more}
    return cell.post("/sessions/provider/accept", body, key=None)


def accept_forged(cell: Cell, issuer: Issuer, **claims: Any) -> TestResponse:
    """Sign in with a token that has these claims, and the right nonce unless they say otherwise."""
    asked = parse_qs(urlsplit(begin(cell)).query)
    issuer.claims = {"nonce": asked["nonce"][0], **claims}
    return accept(cell, {"code": "a code", "state": asked["state"][0]})


def test_whom_the_provider_has_verified_is_signed_in(cell: Cell, provider: Provider) -> None:
    url = begin(cell)
    asked = parse_qs(urlsplit(url).query)
    assert asked["redirect_uri"] == ["http://localhost/signed-in"]
    assert asked["code_challenge_method"] == ["S256"]
    signed_in = accept(cell, provider.sign_in(url, ZHANG["sub"]), device="Chrome, Windows")
    assert signed_in.status_code == 201, signed_in.text
    assert cell.rpc.last().said == {
        "issuer": provider.issuer,
        "subject": ZHANG["sub"],
        "second_factor": True,
    }
    assert cell.get("/me").get_json()["account"]["display_name"] == "张三"
    assert cell.ask("DELETE", "/sessions/current").status_code == 204
    assert code_of(cell.get("/me")) == "unauthenticated"


def test_a_session_at_the_provider_does_not_open_a_locked_desk(forged: Cell, issuer: Issuer) -> None:
    assert "prompt=" not in begin(forged)
    sign_in(forged, "clerk")
    lock_in(forged, 0)
    assert "prompt=login&max_age=0" in begin(forged)
    # Only the signed token counts.
    issuer.userinfo = {"sub": "s-1", "auth_time": int(time.time())}
    for auth_time in (None, int(time.time()) - 3600):
        refused = accept_forged(forged, issuer, auth_time=auth_time, name=None)
        assert (code_of(refused), "auth_time" in refused.text) == ("no_fresh_sign_in", True)
    assert accept_forged(forged, issuer, auth_time=int(time.time())).status_code == 201
    assert {each.outcome for each in forged.sign_ins.kept[1:]} == {"no_fresh_sign_in", "succeeded"}


@pytest.mark.parametrize(
    "proof", [{"login": "li.si", "password": "a long password"}, {"invitation": "token"}]
)
def test_the_owner_links_an_identity_without_a_second_visit_to_the_provider(
    cell: Cell, provider: Provider, proof: dict[str, str]
) -> None:
    answer = provider.sign_in(begin(cell), ZHANG["sub"])
    cell.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal("link_needed"))
    refused = accept(cell, answer)
    assert (code_of(refused), refused.get_json()["fields"]) == ("link_needed", {"identity": "zhang.san"})
    assert cell.sign_ins.kept == []
    cell.rpc.tell("registry", "sign_in_by_provider", FOUND)
    assert accept(cell, answer, **proof).status_code == 201
    assert cell.rpc.last().said.items() >= proof.items()


def test_a_code_of_ours_follows_without_the_provider(cell: Cell, provider: Provider) -> None:
    answer = provider.sign_in(begin(cell), ZHANG["sub"])
    for refusal in ("code_needed", "wrong_second_factor"):
        cell.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal(refusal))
        assert code_of(accept(cell, answer, code="000000")) == refusal
    cell.rpc.tell("registry", "sign_in_by_provider", FOUND)
    assert accept(cell, answer, code="042137").status_code == 201
    assert cell.rpc.last().said["code"] == "042137"
    # Once is enough: nobody can repeat it in this browser.
    assert code_of(accept(cell, answer, code="042137")) == "sign_in_expired"


@pytest.mark.parametrize("refusal", ["link_needed", "own_account_closed", "other_identity", "no_role_today"])
def test_whom_registry_refuses_gets_no_session(cell: Cell, provider: Provider, refusal: str) -> None:
    cell.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal(refusal))
    refused = accept(cell, provider.sign_in(begin(cell), ZHANG["sub"]))
    assert (refused.status_code, code_of(refused)) == (403, refusal)
    assert cell.session_rows.kept == {}


@pytest.mark.parametrize("tampered", [{"nonce": "another"}, {"client_id": "another"}])
def test_an_answer_to_another_request_is_refused(
    cell: Cell, provider: Provider, tampered: dict[str, str]
) -> None:
    refused = accept(cell, provider.sign_in(begin(cell), ZHANG["sub"], **tampered))
    assert (refused.status_code, code_of(refused)) == (401, "identity_not_verified")


def test_a_browser_finishes_only_what_it_has_begun(cell: Cell, provider: Provider) -> None:
    answer = provider.sign_in(begin(cell), ZHANG["sub"])
    assert code_of(accept(cell, answer | {"state": "another"})) == "sign_in_expired"
    cell.client = cell.app.test_client()
    assert code_of(accept(cell, answer)) == "sign_in_expired"


@pytest.mark.parametrize(
    "claims",
    [
        {"aud": "another"},
        {"aud": "another", "azp": CLIENT["oidc_client_id"]},
        {"aud": None},
        {"iss": "https://id.another.example"},
        {"exp": int(time.time()) - 3600},
        {"exp": None},
        {"nonce": "another"},
        {"nonce": None},
        {"sub": None},
    ],
)
def test_a_token_that_is_not_for_this_sign_in_is_refused(
    forged: Cell, issuer: Issuer, claims: dict[str, Any]
) -> None:
    assert accept_forged(forged, issuer).status_code == 201
    assert code_of(accept_forged(forged, issuer, **claims)) == "identity_not_verified"


def test_a_token_counts_if_the_provider_alone_can_have_signed_it(forged: Cell, issuer: Issuer) -> None:
    issuer.signed_by = ECKey.generate_key("P-256", {"kid": "first"})
    assert code_of(accept_forged(forged, issuer)) == "identity_not_verified"
    issuer.signed_by = OctKey.import_key(CLIENT["oidc_client_secret"], {"kid": "first"})
    for issuer.algorithm in ("HS256", "none"):
        assert code_of(accept_forged(forged, issuer)) == "identity_not_verified"


def test_keys_are_read_once_and_again_after_a_change(forged: Cell, issuer: Issuer) -> None:
    assert [accept_forged(forged, issuer).status_code for _ in range(2)] == [201, 201]
    assert issuer.asked.count("/keys") == 1
    issuer.key = issuer.signed_by = ECKey.generate_key("P-256", {"kid": "second"})
    assert accept_forged(forged, issuer).status_code == 201
    assert issuer.asked.count("/keys") == 2


def test_a_key_that_was_withdrawn_counts_for_an_hour_at_most(issuer: Issuer) -> None:
    settings = read_provider_settings(GatewaySettings(mode="test", **issuer.settings))
    assert settings is not None
    now = [0.0]
    client = IdentityProvider(settings, monotonic=lambda: now[0])

    def sign_in() -> str:
        _, ticket = client.begin("http://localhost/signed-in")
        issuer.claims = {"nonce": ticket.nonce}
        return client.identify(ticket, "a code").subject

    assert sign_in() == "s-1"
    issuer.key = ECKey.generate_key("P-256", {"kid": "second"})
    assert sign_in() == "s-1"
    now[0] = 3601.0
    with pytest.raises(IdentityNotVerified):
        sign_in()


@pytest.mark.parametrize("keys", [{}, [], {"keys": None}, {"keys": []}])
def test_unreadable_keys_are_not_kept(forged: Cell, issuer: Issuer, keys: Any) -> None:
    issuer.keys = keys
    assert code_of(accept_forged(forged, issuer)) == "provider_unavailable"
    issuer.keys = None
    assert accept_forged(forged, issuer).status_code == 201


def test_a_name_that_the_token_lacks_is_asked_for(forged: Cell, issuer: Issuer) -> None:
    forged.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal("link_needed"))
    for subject, shown in (("s-1", "李四"), ("s-2", "s-1")):
        issuer.userinfo = {"sub": subject, "name": "李四"}
        assert accept_forged(forged, issuer, name=None).get_json()["fields"] == {"identity": shown}


@pytest.mark.parametrize(
    "metadata",
    [
        {"issuer": "https://id.another.example"},
        {"token_endpoint": "http://id.district.example/token"},
        {"jwks_uri": None},
    ],
)
def test_a_provider_that_names_unsafe_addresses_is_not_used(
    forged: Cell, issuer: Issuer, metadata: dict[str, Any]
) -> None:
    issuer.metadata = metadata
    refused = forged.post("/sessions/provider", key=None)
    assert (refused.status_code, code_of(refused)) == (503, "provider_unavailable")
    issuer.metadata = {}
    assert begin(forged)


def test_a_provider_that_is_down_is_named(provider: Provider, tmp_path: Path) -> None:
    cell = Cell(tmp_path, **provider.settings | {"oidc_issuer": "http://127.0.0.1:1"})
    refused = cell.post("/sessions/provider", key=None, headers={"Accept-Language": "zh-CN"})
    assert code_of(refused) == "provider_unavailable"
    assert "密码" in refused.get_json()["title"]
    assert cell.get("/sessions/provider").get_json() == {"name": "统一身份认证"}


def test_a_slow_provider_holds_a_quarter_of_the_threads_and_not_for_long(
    forged: Cell, issuer: Issuer
) -> None:
    issuer.delay_s = 30
    clients = [forged.app.test_client() for _ in range(6)]
    with ThreadPoolExecutor(len(clients)) as pool:
        began = time.monotonic()
        answers = list(pool.map(lambda client: client.post("/api/v1/sessions/provider"), clients))
        assert time.monotonic() - began < 15
    assert {code_of(each) for each in answers} == {"provider_unavailable"}
    assert len(issuer.asked) == THREADS // 4


def test_without_a_provider_there_is_none_to_choose(tmp_path: Path) -> None:
    cell = Cell(tmp_path)
    assert cell.get("/sessions/provider").get_json() == {"name": None}
    assert code_of(cell.post("/sessions/provider", key=None)) == "not_found"
