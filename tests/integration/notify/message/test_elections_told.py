"""What the election committee, the district and complainants are told about an election."""

from uuid import UUID

import pytest

from chassis.data.engine import Database
from contracts.governance.events import ElectionCommitteeChanged, ElectionContested, VoteNotCounted
from contracts.governance.views.votes import About
from contracts.registry.events import AccountOpened
from contracts.vocabulary import Role
from tests.integration.notify.message.test_matters_told import open_accounts, told
from tests.integration.notify.message.test_telling import messages
from tests.integration.notify.message.test_votes_told import MEMBER, VOTE, an_answer, hear
from tests.unit.notify.builders import AT, REPORTER

ELECTION, CHAIR, NEWCOMER, DISPATCHER = (UUID(int=each) for each in range(600, 604))
PAGE = f"/elections/{ELECTION}"


def test_only_new_members_are_told_and_only_in_programs_that_ask_for_everything(database: Database) -> None:
    changed = ElectionCommitteeChanged(
        election_id=ELECTION, community="c01", members=(CHAIR, NEWCOMER), joined=(NEWCOMER,), at=AT
    )
    hear(database, changed)
    assert (told(database, NEWCOMER), told(database, CHAIR)) == ([("election.joined", PAGE)], [])
    for earlier_client in (messages(database, NEWCOMER), messages(database, NEWCOMER, votes=True)):
        assert (earlier_client.items, earlier_client.unread) == ((), 0)


@pytest.mark.parametrize(
    ("about", "answers"), [(About.ROLL, CHAIR), (About.RESULT, DISPATCHER), (About.CONDUCT, DISPATCHER)]
)
def test_an_objection_reaches_only_those_who_answer_it(
    database: Database, about: About, answers: UUID
) -> None:
    open_accounts(database)
    hear(database, AccountOpened(account_id=DISPATCHER, roles=(Role.DISPATCHER,)), source="registry")
    hear(
        database,
        ElectionContested(election_id=ELECTION, vote_id=VOTE, about=about, presiding=(CHAIR,), at=AT),
    )
    found = {each: news for each in (CHAIR, DISPATCHER, MEMBER) if (news := told(database, each))}
    assert found == {answers: [(f"election.{about}_contested", PAGE)]}


def test_those_presiding_are_told_when_the_district_upholds_an_objection(database: Database) -> None:
    hear(database, AccountOpened(account_id=DISPATCHER, roles=(Role.DISPATCHER,)), source="registry")
    said = {"election_id": ELECTION, "vote_id": VOTE, "about": About.RESULT, "presiding": (CHAIR,), "at": AT}
    hear(database, ElectionContested(**said, upheld=True))
    assert (told(database, CHAIR), told(database, DISPATCHER)) == ([("election.upheld", PAGE)], [])


def test_an_uncounted_election_is_for_those_presiding_and_not_the_outgoing_committee(
    database: Database,
) -> None:
    open_accounts(database)
    hear(database, VoteNotCounted(vote_id=VOTE, community="c01", closed_at=AT, at=AT, presiding=(CHAIR,)))
    assert (told(database, CHAIR), told(database, MEMBER)) == ([("vote.not_counted", None)], [])


def test_whoever_complained_is_told_the_districts_answer(database: Database) -> None:
    for upheld in (True, False):
        hear(database, an_answer(About.CONDUCT, upheld=upheld))
    assert told(database, REPORTER) == [("vote.complaint_upheld", None), ("vote.complaint_dismissed", None)]
