import json
import stat
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime
from pathlib import Path
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.governance.events import RollRequested
from contracts.registry.queries.accounts import GetAccount
from contracts.registry.queries.sessions import ListPhoneHolders, RequestCode, SignInByCode
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.people import Relation
from contracts.vocabulary import Role, RollKind
from demo.district.people import derive_person_id
from services.registry.accounts import queries as accounts
from services.registry.accounts.codes import queries
from services.registry.accounts.codes.sink import get_sink
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import read
from services.registry.messaging.notices.contacts import load_contacts, record_reach_changes
from services.registry.service import COMMANDS, EVENTS
from tests.support.messages import a_command, an_event, data_of, rows, sent
from tests.unit.registry.neighbours import an_id_number, moving, registering

NOBODY = Context(correlation_id="t")
CLERK = Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}), scope={"community": "c02"})
HOME, NEXT_DOOR = "c02-g01-s01-d1-h101", "c02-g01-s01-d1-h102"
PHONES = {HOME: "12000000000", NEXT_DOOR: "12000000001"}
PHONE, UNKNOWN = PHONES[HOME], "12099999999"
HEAD = derive_person_id(HOME, Relation.HEAD)
CHILDS_NUMBER = an_id_number(date(2004, 3, 2), 17)


@pytest.fixture
def codes_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    monkeypatch.setenv("QIAOTOU_CODES_FILE", str(tmp_path / "codes.jsonl"))
    get_sink.cache_clear()
    yield tmp_path / "codes.jsonl"
    monkeypatch.undo()
    get_sink.cache_clear()


@pytest.fixture
def district(estate: Database, codes_file: Path) -> Database:
    """Give a registry in which two people live, and a place where codes go."""
    for home in (HOME, NEXT_DOOR):
        asked = registering(home, person_id=derive_person_id(home, Relation.HEAD), phone=PHONES[home])
        COMMANDS.process(estate, [a_command(asked, CLERK)])
    return estate


def sent_codes(path: Path) -> dict[UUID, str]:
    if not path.exists():
        return {}
    lines = [json.loads(line) for line in path.read_text().splitlines()]
    return {UUID(line["request_id"]): line["code"] for line in lines}


def ask(database: Database, phone: str = PHONE) -> UUID:
    return queries.request_code(database, NOBODY, RequestCode(phone=phone)).request_id


def sign_in(database: Database, request_id: UUID, code: str, *, as_guest: bool = False) -> AccountView | str:
    """Who signed in, or the refusal's code."""
    try:
        return queries.sign_in(
            database, NOBODY, SignInByCode(request_id=request_id, code=code, as_guest=as_guest)
        )
    except Refusal as refusal:
        return refusal.code


def another(code: str) -> str:
    return f"{(int(code) + 1) % 10**6:06d}"


def test_a_resident_signs_in_by_the_code_that_was_sent_and_has_an_account_from_then_on(
    district: Database, codes_file: Path
) -> None:
    told = len(sent(district))
    asked = ask(district)
    view = sign_in(district, asked, sent_codes(codes_file)[asked])
    assert isinstance(view, AccountView)
    assert (view.account_id, view.display_name, view.roles, view.community) == (
        HEAD,
        "王*",
        ("resident",),
        "c02",
    )
    (event,) = sent(district)[told:]
    assert (event.type, event.subject) == ("registry.account.opened.v1", str(HEAD))
    assert data_of(event)["community"] == "c02"
    own = accounts.get_account(district, Principal(subject=str(HEAD)), GetAccount(account_id=HEAD))
    assert own == view


def test_who_comes_again_is_told_once_and_again_where_they_live_elsewhere(
    district: Database, codes_file: Path
) -> None:
    told = len(sent(district))
    for _ in range(2):
        asked = ask(district)
        assert isinstance(sign_in(district, asked, sent_codes(codes_file)[asked]), AccountView)
    assert len(sent(district)) == told + 1


def test_a_code_is_good_once(district: Database, codes_file: Path) -> None:
    asked = ask(district)
    code = sent_codes(codes_file)[asked]
    assert isinstance(sign_in(district, asked, code), AccountView)
    assert sign_in(district, asked, code) == "wrong_code"


def signed_in(database: Database, codes_file: Path, phone: str = PHONE) -> AccountView:
    asked = ask(database, phone)
    view = sign_in(database, asked, sent_codes(codes_file)[asked])
    assert isinstance(view, AccountView)
    return view


def test_an_unknown_mobile_signs_in_as_the_same_guest_however_it_is_typed(
    district: Database, codes_file: Path
) -> None:
    forms = (UNKNOWN, f"+86 {UNKNOWN}", f"\u202d{UNKNOWN}\u202c", "120-9999-9999")
    (guest,) = {signed_in(district, codes_file, each) for each in forms}
    assert (guest.is_guest, guest.roles, guest.community) == (True, ("resident",), None)
    assert signed_in(district, codes_file, "12099999998").account_id != guest.account_id
    assert UNKNOWN not in repr(rows(district, "SELECT * FROM noted_caller"))
    assert sign_in(district, uuid4(), "000000") == "wrong_code"


def test_a_guest_gets_text_messages_only_after_showing_that_the_phone_is_theirs(
    district: Database, codes_file: Path
) -> None:
    ask(district, "12099999998")
    guest = signed_in(district, codes_file, UNKNOWN).account_id
    noted = [row[0] for row in rows(district, "SELECT caller_id FROM noted_caller")]
    with district.engine.begin() as connection:
        assert {key: each[Channel.SMS] for key, each in load_contacts(connection, noted).items()} == {
            guest: UNKNOWN
        }
        reached = {each.person_id for each in record_reach_changes(connection, [Channel.SMS], limit=99)}
    assert reached & set(noted) == {guest}


def test_a_guest_who_was_put_on_the_register_can_still_sign_in_as_that_guest(
    district: Database, codes_file: Path
) -> None:
    guest, person_id = signed_in(district, codes_file, UNKNOWN), uuid4()
    newcomer = registering("c02-g01-s01-d1-h201", person_id=person_id, phone=UNKNOWN)
    COMMANDS.process(district, [a_command(newcomer, CLERK)])
    assert signed_in(district, codes_file, UNKNOWN).account_id == person_id
    asked = ask(district, UNKNOWN)
    code = sent_codes(codes_file)[asked]
    answers = [sign_in(district, asked, each, as_guest=True) for each in (another(code), code, code)]
    assert answers == ["wrong_code", guest, "wrong_code"]
    asked = ask(district)
    assert sign_in(district, asked, sent_codes(codes_file)[asked], as_guest=True) == "no_guest_reports"


def test_an_unknown_landline_is_sent_nothing(district: Database, codes_file: Path) -> None:
    assert ask(district, "03532021234") not in sent_codes(codes_file)


def test_guests_cannot_use_up_the_codes_of_residents(
    district: Database, codes_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(queries, "get_delivery_settings", lambda: read({"QIAOTOU_CODES_A_DAY": "10"}))
    answers = [
        queries.request_code(district, NOBODY, RequestCode(phone=each))
        for each in (UNKNOWN, "12099999998", PHONE)
    ]
    assert [each.request_id in sent_codes(codes_file) for each in answers] == [True, False, True]
    assert [each.registered_only for each in answers] == [False, True, True]
    for _ in range(8):
        ask(district, PHONES[NEXT_DOOR])
    with pytest.raises(Refusal) as refusal:
        ask(district)
    assert refusal.value.code == "no_more_codes"


def test_one_address_cannot_use_up_the_codes_of_guests(district: Database, codes_file: Path) -> None:
    def is_sent(number: int, address: str) -> bool:
        asked = RequestCode(phone=f"1209{number:07d}", address=address)
        return queries.request_code(district, NOBODY, asked).request_id in sent_codes(codes_file)

    assert sum(is_sent(each, "192.0.2.1") for each in range(52)) == queries.GUEST_CODES_OF_ADDRESS
    assert is_sent(99, "192.0.2.2")


def test_after_five_wrong_tries_the_right_code_is_wrong_too(district: Database, codes_file: Path) -> None:
    asked = ask(district)
    code = sent_codes(codes_file)[asked]
    assert [sign_in(district, asked, another(code)) for _ in range(4)] == ["wrong_code"] * 4
    other = ask(district)
    assert isinstance(sign_in(district, other, sent_codes(codes_file)[other]), AccountView)
    assert [sign_in(district, asked, another(code)), sign_in(district, asked, code)] == ["wrong_code"] * 2


def test_guesses_at_once_do_not_pass_the_limit_together(district: Database) -> None:
    asked = ask(district)
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(lambda number: sign_in(district, asked, f"{number:06d}"), range(24)))
    assert rows(district, "SELECT tries FROM login_code") == [(5,)]


def test_a_code_is_good_for_ten_minutes(district: Database, codes_file: Path) -> None:
    asked = ask(district)
    with district.engine.begin() as connection:
        connection.execute(
            sa.text("UPDATE login_code SET requested_at = requested_at - interval '10 minutes'")
        )
    assert sign_in(district, asked, sent_codes(codes_file)[asked]) == "wrong_code"


@pytest.mark.parametrize("phone", [PHONE, UNKNOWN])
def test_a_phone_asks_for_ten_codes_a_day_whether_it_is_known_or_not(district: Database, phone: str) -> None:
    for _ in range(10):
        ask(district, phone)
    with pytest.raises(Refusal) as refusal:
        ask(district, phone)
    assert refusal.value.code == "too_many_requests"
    assert 86_000 < int(str(refusal.value.fields["retry_after_s"])) <= 86_400
    ask(district, PHONES[NEXT_DOOR])
    with district.engine.begin() as connection:
        connection.execute(sa.text("UPDATE login_code SET requested_at = requested_at - interval '1 day'"))
    queries.delete_old_codes(district)
    assert rows(district, "SELECT 1 FROM login_code") == []
    ask(district, phone)


def test_who_has_left_is_a_guest_unless_they_own_something_here(district: Database, codes_file: Path) -> None:
    own = "INSERT INTO ownership SELECT unit_id, :id, :id, NULL, '2012-06-01' FROM property_unit"
    unit = "INSERT INTO property_unit VALUES (gen_random_uuid(), 'u', :place, 'dwelling', 1, '2012-06-01')"
    with district.engine.begin() as connection:
        connection.execute(sa.text(unit), {"place": HOME})
        connection.execute(sa.text(own), {"id": HEAD})
    COMMANDS.process(district, [a_command(moving(HEAD, None, date(2020, 1, 1)), CLERK)])
    asked = ask(district)
    assert isinstance(sign_in(district, asked, sent_codes(codes_file)[asked]), AccountView)
    with district.engine.begin() as connection:
        connection.execute(sa.text("UPDATE ownership SET valid_to = '2020-01-01'"))
    assert signed_in(district, codes_file).is_guest


@pytest.fixture
def family(district: Database) -> UUID:
    """Give a child with the phone of the head, and an identity number of its own."""
    child = registering(HOME, phone=PHONE, birthday=date(2004, 3, 2), id_number=CHILDS_NUMBER)
    COMMANDS.process(district, [a_command(child, CLERK)])
    return child.person_id


def sign_in_as(database: Database, path: Path, person_id: UUID, end: str | None = None) -> AccountView | str:
    asked = ask(database)
    said = {
        "request_id": asked,
        "code": sent_codes(path)[asked],
        "person_id": person_id,
        "id_number_end": end,
    }
    try:
        return queries.sign_in(database, NOBODY, SignInByCode(**said))
    except Refusal as refusal:
        return refusal.code


def test_who_shares_a_phone_chooses_who_signs_in(district: Database, codes_file: Path, family: UUID) -> None:
    asked = ask(district)
    code = sent_codes(codes_file)[asked]
    assert sign_in(district, asked, code) == "several_persons"
    listed = queries.list_phone_holders(district, NOBODY, ListPhoneHolders(request_id=asked, code=code)).items
    assert [(each.person_id, each.name, each.born_in) for each in listed] == [
        (HEAD, "王*", 1970),
        (family, "王*", 2004),
    ]
    view = queries.sign_in(
        district, NOBODY, SignInByCode(request_id=asked, code=code, person_id=listed[1].person_id)
    )
    assert (view.account_id, view.shared_phone) == (family, True)
    assert sign_in_as(district, codes_file, derive_person_id(NEXT_DOOR, Relation.HEAD)) == "wrong_code"
    with pytest.raises(Refusal, match="wrong_code"):
        queries.list_phone_holders(district, NOBODY, ListPhoneHolders(request_id=asked, code=code))


def test_the_end_of_the_identity_number_proves_who_signs_in(
    district: Database, codes_file: Path, family: UUID
) -> None:
    proven = sign_in_as(district, codes_file, family, CHILDS_NUMBER[-4:].lower())
    assert isinstance(proven, AccountView)
    assert not proven.shared_phone
    assert sign_in_as(district, codes_file, family, CHILDS_NUMBER[-3:]) == "wrong_proof"
    asked = ask(district)
    code = sent_codes(codes_file)[asked]
    said = {"request_id": asked, "code": code, "person_id": family}
    for end, refusal in (("0000", "wrong_proof"), (CHILDS_NUMBER[-4:], "wrong_code")):
        with pytest.raises(Refusal, match=refusal):
            queries.sign_in(district, NOBODY, SignInByCode(**said, id_number_end=end))


def test_who_got_somebody_elses_number_does_not_sign_in_as_them(district: Database, codes_file: Path) -> None:
    number = an_id_number(date(1990, 1, 1), 18)
    new = registering(NEXT_DOOR, phone=PHONE, birthday=date(1990, 1, 1), id_number=number)
    COMMANDS.process(district, [a_command(new, CLERK)])
    assert sign_in_as(district, codes_file, HEAD) == "proof_needed"
    assert sign_in_as(district, codes_file, HEAD, number[-4:]) == "wrong_proof"
    assert isinstance(sign_in_as(district, codes_file, new.person_id, number[-4:]), AccountView)


def test_who_is_on_a_roll_and_moves_away_can_still_sign_in_and_vote(
    district: Database, codes_file: Path
) -> None:
    (day,) = rows(district, "SELECT CAST(clock_timestamp() AS date)")[0]
    asked = RollRequested(
        roll_id=uuid4(),
        vote_id=uuid4(),
        place="c02",
        kind=RollKind.ADULTS,
        as_of=day,
        at=datetime.now(UTC),
    )
    event = an_event(asked, subject=str(asked.roll_id), sequence=1, source="governance")
    EVENTS.process(district, [event])
    COMMANDS.process(district, [a_command(moving(HEAD, None, day), CLERK)])
    request = ask(district)
    view = sign_in(district, request, sent_codes(codes_file)[request])
    assert isinstance(view, AccountView)
    assert (view.account_id, view.community) == (HEAD, None)
    with district.engine.begin() as connection:
        connection.execute(sa.text("UPDATE roll SET as_of = as_of - 181"))
    assert signed_in(district, codes_file).is_guest


def test_neither_code_nor_phone_stands_in_the_database_nor_the_phone_in_the_file(
    district: Database, codes_file: Path
) -> None:
    asked = ask(district)
    code = sent_codes(codes_file)[asked]
    kept = repr(rows(district, "SELECT * FROM login_code"))
    assert code not in kept
    assert PHONE not in kept + codes_file.read_text()
    assert stat.S_IMODE(codes_file.stat().st_mode) == 0o600


@pytest.mark.parametrize(
    ("mode", "phone", "is_shown"),
    [("demo", PHONE, True), ("demo", "19900000002", False), ("test", PHONE, False)],
)
def test_only_a_demo_shows_a_code_and_only_for_an_invented_number(
    district, codes_file, monkeypatch, mode, phone, *, is_shown
):
    monkeypatch.setenv("QIAOTOU_MODE", mode)
    get_sink.cache_clear()
    requested = queries.request_code(district, NOBODY, RequestCode(phone=phone))
    code = sent_codes(codes_file)[requested.request_id]
    assert (requested.demo_code == code) is is_shown


def test_a_production_cell_sends_no_code_into_a_file(
    district: Database, codes_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    get_sink.cache_clear()
    with pytest.raises(Refusal) as refusal:
        ask(district)
    assert refusal.value.code == "unavailable"
    assert not codes_file.exists()
    assert rows(district, "SELECT 1 FROM login_code") == []


@pytest.mark.parametrize("phone", ["", "1", "1380000000", "13800000001 13800000002"])
def test_what_is_no_phone_is_told_so(district: Database, phone: str) -> None:
    with pytest.raises(Refusal) as refusal:
        ask(district, phone)
    assert refusal.value.code == "invalid"
