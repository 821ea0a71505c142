"""Tries each way to link a secret ballot to its voter. docs/user/ballot-secrecy.md lists what remains."""

import os
from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.crypto.vote_keys import VoteKeys
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.governance.commands import votes as asks
from services.governance.vote import timers
from services.governance.vote.ballot import Ballot, compute_receipt
from services.governance.vote.ballot_box import destroy_spent_keys, open_box
from services.governance.vote.sealing import generate_key
from tests.support.messages import rows, sent, told_to_pages
from tests.support.traces import Trace, tables_with
from tests.support.voting import ask, cast, count, open_vote, pass_time, step, view
from tests.unit.governance.a_vote import DAY, VOTE, a_ballot, elector, entitlement
from tests.unit.governance.builders import DISPATCHER

VOTERS = 40
CAST = [a_ballot(number, "yes" if number % 3 else "no") for number in range(VOTERS)]
_ALL, _IDS = "SELECT t.* FROM {} t", "SELECT id FROM {} ORDER BY {}"
STOP = asks.VoidVote(command_id=VOTE, vote_id=VOTE, reason="公告的议题表述有误。")


@pytest.fixture
def voted(database: Database, vote_keys: VoteKeys) -> Iterator[Database]:
    """A secret vote in which forty people took part, one after the other, each in a transaction."""
    open_vote(database, count=VOTERS + 2)
    for number, each in enumerate(CAST):
        ask(database, each, by=elector(number))
    yield database
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def columns_of(database: Database, table: str) -> set[str]:
    return {each["name"] for each in sa.inspect(database.engine).get_columns(table)}


def as_text(database: Database, table: str) -> str:
    return "\n".join(str(row) for row in rows(database, _ALL.format(table)))


def order_of(database: Database, table: str, by: str) -> list[Any]:
    return [row[0] for row in rows(database, _IDS.format(table, by))]


def test_nothing_but_the_sealed_ballot_is_kept_of_a_ballot(voted: Database) -> None:
    assert columns_of(voted, "ballot_box") == {"vote_id", "tag", "sealed"}
    assert columns_of(voted, "ballot") == {"id", "vote_id", "choice", "nonce", "on_paper"}
    assert columns_of(voted, "participation") == {"vote_id", "entitlement_id", "channel"}
    url = voted.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    assert tables_with(url, [Trace.of(each) for each in CAST]) == set()
    # The seven steps until it opened; no line, no command and no event for any of forty ballots.
    assert len(rows(voted, "SELECT 1 FROM command_log")) == 5
    # Events: the request for the roll, and the announcement. Open pages are told of the steps alone.
    assert len(sent(voted)) == 2
    assert len(told_to_pages(voted)) == 7


def test_sealed_ballots_have_one_length_whatever_they_choose(voted: Database) -> None:
    assert len(rows(voted, "SELECT DISTINCT length(tag), length(sealed) FROM ballot_box")) == 1


def test_until_the_count_a_transaction_joins_both_and_afterwards_none_does(voted: Database) -> None:
    join = "SELECT count(*) FROM participation p JOIN {} b ON b.xmin::text = p.xmin::text"
    assert rows(voted, join.format("ballot_box")) == [(VOTERS,)]
    count(voted)
    assert rows(voted, "SELECT count(*) FROM ballot_box") == [(0,)]
    assert rows(voted, join.format("ballot")) == [(0,)]
    assert rows(voted, "SELECT count(DISTINCT xmin::text) FROM ballot") == [(1,)]


def test_afterwards_no_order_of_rows_is_that_of_casting(voted: Database) -> None:
    in_order = [each.ballot_id for each in CAST]
    count(voted)
    for by in ("ctid", "id", "cmin::text::int, ctid"):
        ids = order_of(voted, "ballot", by)
        assert sorted(ids) == sorted(in_order)
        assert ids != in_order
        # Forty in a row by chance alone: fewer than one shuffle in 10^40 keeps half of them in place.
        assert sum(a == b for a, b in zip(ids, in_order, strict=True)) < VOTERS // 2


def test_ballots_stay_sealed_until_the_count_is_finished(voted: Database) -> None:
    pass_time(voted, 2 * DAY)
    assert step(voted, asks.BeginCount)["state"] == "counting"
    assert rows(voted, "SELECT id FROM ballot") == []


def test_the_ballots_of_a_voided_vote_are_never_opened(voted: Database) -> None:
    assert ask(voted, STOP, by=DISPATCHER)[0]["state"] == "voided"
    assert rows(voted, "SELECT vote_id FROM ballot_box UNION ALL SELECT vote_id FROM ballot") == []


def test_the_id_of_a_sealed_ballot_cannot_be_used_again(voted: Database) -> None:
    assert cast(voted, VOTERS, ballot_id=CAST[0].ballot_id)["code"] == "conflict"
    assert cast(voted, VOTERS)["standing"] == "counted"


def test_an_id_from_another_votes_bundle_does_not_block_the_count(voted: Database) -> None:
    copied = sa.text("INSERT INTO ballot (vote_id, id, choice, nonce) VALUES (:vote, :id, '{yes}', '')")
    with voted.engine.begin() as connection:
        connection.execute(copied, {"vote": uuid4(), "id": CAST[0].ballot_id})
    assert count(voted)["state"] == "preliminary"


def test_two_shuffles_are_not_alike(voted: Database) -> None:
    count(voted)
    first = order_of(voted, "ballot", "ctid")
    with voted.writing(Context(correlation_id="again")) as uow:
        open_box(VOTE, uow)
    assert order_of(voted, "ballot", "ctid") != first


def test_ids_and_nonces_are_the_clients_and_say_nothing_of_time(voted: Database) -> None:
    count(voted)
    for row in rows(voted, "SELECT id, choice, nonce FROM ballot"):
        assert row[0].version == 4
        mine = next(each for each in CAST if each.ballot_id == row[0])
        assert (tuple(row[1]), row[2]) == (mine.choice, mine.nonce)
        assert len(compute_receipt(Ballot(id=row[0], choice=tuple(row[1]), nonce=row[2]))) == 64


@pytest.mark.parametrize("instead", [None, b"damaged", generate_key()], ids=["lost", "damaged", "another"])
def test_without_its_key_a_vote_takes_no_ballot_and_is_not_counted_until_the_key_is_back(
    voted: Database, vote_keys: VoteKeys, instead: bytes | None
) -> None:
    key = vote_keys.read(VOTE)
    assert key is not None
    vote_keys.destroy(VOTE)
    if instead is not None:
        vote_keys.add(VOTE, instead)
    for refused in (cast(voted, VOTERS), count(voted)):
        assert refused["code"] == "unavailable"
        assert "ask the operator" in str(refused)
    assert (vote_keys.read(VOTE), view(voted).participated) == (instead, VOTERS)
    vote_keys.get_path(VOTE).write_bytes(key)
    assert step(voted, asks.FinishCount)["state"] == "preliminary"
    assert rows(voted, "SELECT count(*) FROM ballot") == [(VOTERS,)]


def test_a_vote_without_its_key_is_still_extended_and_can_be_voided(
    database: Database, vote_keys: VoteKeys
) -> None:
    open_vote(database, extended=True)
    cast(database, 0)
    vote_keys.destroy(VOTE)
    pass_time(database, 2 * DAY)
    timers.run_all(database)
    assert view(database).state == "extended"
    assert ask(database, STOP, by=DISPATCHER)[0]["state"] == "voided"


@pytest.mark.parametrize("end", [count, lambda voted: ask(voted, STOP, by=DISPATCHER)], ids=["count", "void"])
def test_without_a_backup_the_key_is_destroyed_within_a_day_of_the_end(
    voted: Database, vote_keys: VoteKeys, end: Any
) -> None:
    os.utime(vote_keys.get_path(VOTE), (0, 0))
    destroy_spent_keys(voted)
    end(voted)
    for hours, left in ((22, [VOTE]), (1.5, [])):
        pass_time(voted, timedelta(hours=hours))
        destroy_spent_keys(voted)
        assert vote_keys.list_votes() == left


def test_a_key_of_a_vote_that_a_restore_has_lost_lasts_a_day(database: Database, vote_keys: VoteKeys) -> None:
    vote_keys.add(VOTE, generate_key())
    destroy_spent_keys(database)
    assert vote_keys.list_votes() == [VOTE]
    os.utime(vote_keys.get_path(VOTE), (0, 0))
    destroy_spent_keys(database)
    assert vote_keys.list_votes() == []


def test_a_participation_is_of_an_entitlement_and_of_no_account(voted: Database) -> None:
    text = as_text(voted, "participation")
    assert str(entitlement(0)) in text
    for number in range(VOTERS):
        assert elector(number).subject not in text
    assert view(voted).participated == VOTERS
