"""What people are told about votes, and that programs which only know cases do not see it."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.data.engine import Database
from contracts.governance import events as governance
from contracts.governance.views.votes import About
from contracts.intake import events as intake
from contracts.registry.events import AccountOpened, CommitteeNews, CommitteeTold, RollAnswered, RollEntry
from contracts.vocabulary import Role
from services.notify.service import EVENTS
from tests.integration.notify.message.test_telling import mark, messages
from tests.support.messages import an_event, rows
from tests.support.statements import noted_statements
from tests.unit.notify.builders import AT, REPORTER
from tests.unit.notify.builders import an_event as a_fact

VOTE, ROLL = UUID(int=400), UUID(int=410)
MEMBER, COLLEAGUE, ELSEWHERE, CLERK = (UUID(int=i) for i in range(401, 405))


def hear(database: Database, fact: Any, *, source: str = "governance") -> None:
    EVENTS.process(database, [an_event(fact, subject=str(uuid4()), sequence=1, source=source)])


def an_answer(about: About, *, upheld: bool) -> governance.VoteObjectionAnswered:
    return governance.VoteObjectionAnswered(
        vote_id=VOTE, objection_id=uuid4(), objector_id=REPORTER, about=about, upheld=upheld, at=AT
    )


def told(database: Database, person: UUID) -> list[str]:
    return [each.template for each in messages(database, person, votes=True).items]


@pytest.mark.parametrize(
    ("about", "upheld", "template"),
    [
        (About.ROLL, True, "vote.roll_objection_upheld"),
        (About.ROLL, False, "vote.roll_objection_dismissed"),
        (About.RESULT, True, "vote.result_objection_upheld"),
        (About.RESULT, False, "vote.result_objection_dismissed"),
    ],
)
def test_whoever_objected_is_told_whether_it_was_upheld(
    database: Database, about: About, template: str, *, upheld: bool
) -> None:
    hear(database, an_answer(about, upheld=upheld))
    (message,) = messages(database, REPORTER, votes=True).items
    assert (message.template, message.vote_id, message.case_id, message.number) == (template, VOTE, VOTE, "")
    assert "异议" in message.text_zh
    assert "objection" in message.text_en


def test_a_committee_is_told_of_its_own_uncounted_vote(database: Database) -> None:
    for account, role, community in (
        (MEMBER, Role.COMMITTEE, "c01"),
        (COLLEAGUE, Role.COMMITTEE, "c01"),
        (ELSEWHERE, Role.COMMITTEE, "c02"),
        (CLERK, Role.CLERK, "c01"),
    ):
        opened = AccountOpened(account_id=account, roles=(role,), community=community)
        hear(database, opened, source="registry")
    hear(database, governance.VoteNotCounted(vote_id=VOTE, community="c01", closed_at=AT, at=AT))
    assert told(database, MEMBER) == told(database, COLLEAGUE) == ["vote.not_counted"]
    assert told(database, ELSEWHERE) == told(database, CLERK) == []


def test_a_program_that_only_knows_cases_is_shown_and_counted_only_cases(database: Database) -> None:
    hear(database, a_fact(intake.CaseReported), source="intake")
    hear(database, an_answer(About.ROLL, upheld=True))
    cases, everything = messages(database, REPORTER), messages(database, REPORTER, votes=True)
    assert ([each.template for each in cases.items], cases.unread) == (["case.reported"], 1)
    assert (len(everything.items), everything.unread) == (2, 2)
    mark(database, *(each.message_id for each in everything.items), by=REPORTER)
    assert messages(database, REPORTER, votes=True).unread == 0


def a_chunk(number: int, *electors: tuple[UUID, ...]) -> RollAnswered:
    entries = tuple(RollEntry(entitlement_id=uuid4(), electors=each) for each in electors)
    return RollAnswered(
        roll_id=ROLL,
        chunk=number,
        chunks=2,
        entries=entries,
        count=3,
        area_hundredths_m2=0,
        root="0" * 64,
        as_of=AT.date(),
        at=AT,
    )


def test_everybody_on_the_roll_is_told_once_though_they_hold_two_votes(database: Database) -> None:
    hear(database, a_chunk(1, (REPORTER, MEMBER), (REPORTER,)), source="registry")
    hear(database, a_chunk(2, (COLLEAGUE,)), source="registry")
    kinds = {
        governance.VoteAnnounced: "vote.announced",
        governance.VoteNoticeCorrected: "vote.notice_corrected",
        governance.VoteNoticeVoided: "vote.notice_voided",
        governance.VoteVoided: "vote.voided",
        governance.VoteResultPublished: "vote.result_published",
    }
    assert set(kinds) == set(governance.VoterEvent.__subclasses__())
    for kind in kinds:
        hear(database, kind(vote_id=VOTE, roll_id=ROLL, at=AT))
    hear(database, governance.VoteAnnounced(vote_id=VOTE, roll_id=uuid4(), at=AT))
    for person in (REPORTER, MEMBER, COLLEAGUE):
        assert sorted(told(database, person)) == sorted(kinds.values())
    assert told(database, ELSEWHERE) == []


def test_whoever_lost_an_online_ballot_is_told(database: Database) -> None:
    hear(database, governance.OnlineBallotsDestroyed(vote_id=VOTE, persons=(REPORTER,), at=AT))
    assert (told(database, REPORTER), told(database, MEMBER)) == (["vote.ballot_destroyed"], [])


def test_a_large_roll_is_told_with_few_statements(database: Database) -> None:
    hear(database, a_chunk(1, *((uuid4(),) for _ in range(5_000))), source="registry")
    with noted_statements() as statements:
        hear(database, governance.VoteAnnounced(vote_id=VOTE, roll_id=ROLL, at=AT))
    assert rows(database, "SELECT count(*) FROM message") == [(5_000,)]
    assert 0 < len(statements) <= 9


def test_the_district_is_led_to_the_term_of_a_committee_that_has_taken_office(database: Database) -> None:
    dispatcher, election = uuid4(), uuid4()
    hear(database, AccountOpened(account_id=dispatcher, roles=(Role.DISPATCHER,)), source="registry")
    hear(
        database,
        CommitteeTold(news=CommitteeNews.TOOK_OFFICE, about=election, persons=(), at=AT),
        source="registry",
    )
    (told,) = messages(database, dispatcher, everything=True).items
    assert (told.template, told.path) == ("committee.took_office", f"/office/{election}")
