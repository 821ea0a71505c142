"""The votes and consultations that concern a building."""

from chassis.data.engine import Database
from contracts.governance.history_queries import ListDecisionHistory
from services.governance.history.queries import list_decisions
from tests.integration.governance.small_hearing.test_courtyards import DAY, consult
from tests.support import voting


def listed(database: Database, *places: str, community: str = "c01") -> list[tuple[str | None, bool]]:
    found = list_decisions(database, ListDecisionHistory(community=community, places=places))
    return [(each.detail, each.is_open) for each in (*found.open, *found.items)]


def test_a_consultation_is_listed_for_its_building_and_is_open_until_it_closes(database: Database) -> None:
    assert consult(database) == "ok"
    assert (listed(database, "c01", "b1"), listed(database, "c01", "b2")) == ([("consultation", True)], [])
    voting.pass_time(database, 2 * DAY)
    assert listed(database, "c01", "b1") == [("consultation", False)]


def test_a_vote_is_listed_for_the_places_that_it_asks(database: Database) -> None:
    voting.hear_places(database)
    voting.open_vote(database)
    vote = voting.view(database)
    assert listed(database, vote.place, "b1", community=vote.community) == [("vote", True)]
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE vote SET places = '{b2}'")
    assert listed(database, vote.place, "b1", community=vote.community) == []
    assert listed(database, vote.place, "b2", community=vote.community) == [("vote", True)]
