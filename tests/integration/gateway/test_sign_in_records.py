from datetime import UTC, date, datetime, timedelta
from typing import Any

from msgspec.structs import replace

from chassis.data.engine import Database
from gateway.auth.sign_ins import SUCCEEDED, SignInFilter, SignInMethod, SignInRecord, SqlSignIns

# One in the morning of 3 March in China.
AT = datetime(2026, 3, 2, 17, tzinfo=UTC)
SUCCESS = SignInRecord(
    at=AT,
    login="zhang.san",
    display_name="张三",
    address="192.0.2.7",
    device=None,
    method=SignInMethod.PASSWORD,
    outcome=SUCCEEDED,
)
FAILURE = replace(SUCCESS, outcome="wrong_credentials", address="203.0.113.9")


def stored(database: Database, *records: SignInRecord) -> SqlSignIns:
    sign_ins = SqlSignIns(database)
    for each in records:
        sign_ins.add(each)
    return sign_ins


def test_equal_failures_of_an_hour_are_counted_and_each_success_is_kept(database: Database) -> None:
    failures = (replace(FAILURE, at=AT + timedelta(minutes=minutes)) for minutes in (0, 59, 60))
    found = stored(database, SUCCESS, SUCCESS, *failures).search(SignInFilter())
    assert [each.attempts for each in found.items] == [1, 2, 1, 1]


def test_records_are_found_by_name_address_outcome_and_day(database: Database) -> None:
    sign_ins = stored(database, SUCCESS, FAILURE)

    def find(**wanted: Any) -> tuple[SignInRecord, ...]:
        return sign_ins.search(SignInFilter(**wanted)).items

    assert find(q="张") == find(q="ZHANG") == find(last_day=date(2026, 3, 3)) == (FAILURE, SUCCESS)
    assert find(q="203.0.") == find(failed=True) == (FAILURE,)
    assert find(q="%") == find(last_day=date(2026, 3, 2)) == ()
    assert find(cursor=sign_ins.search(SignInFilter(limit=1)).next_cursor) == (SUCCESS,)


def test_records_are_kept_for_a_year(database: Database) -> None:
    old, young = (replace(SUCCESS, at=datetime.now(UTC) - timedelta(days)) for days in (367, 364))
    sign_ins = stored(database, old, young)
    assert sign_ins.delete_expired() == 1
    assert sign_ins.search(SignInFilter()).items == (young,)
