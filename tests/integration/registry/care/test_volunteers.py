from datetime import date
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.principal import SHARED_PHONE, Principal
from contracts.registry.commands.volunteers import (
    AcceptMember,
    AskForHelp,
    FoundTeam,
    JoinTask,
    JoinTeam,
    NameLeader,
    OfferTask,
    RecordHours,
    TimeGiven,
)
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.queries.rounds import GetCertificate, GetVolunteering
from contracts.vocabulary import Role
from demo.district.accounts import DemoAccount, make_demo_account
from demo.district.seed import define_accounts
from services.registry.care.volunteers import queries
from services.registry.privacy.own_data import get_own_record
from tests.integration.community_reports import reported_care
from tests.integration.registry.care.test_rounds import GRID, NEIGHBOUR, WORKER, a_worker
from tests.integration.registry.care.test_watches import (
    DAUGHTER,
    ELDER,
    LEFT,
    RIGHT,
    STRANGER,
    dies,
    resident,
    step,
    town,
)
from tests.integration.registry.residents.test_people import CLERK, FOREIGNER, do, everything, refused
from tests.unit.registry.neighbours import moving

__all__ = ["town"]

TEAM, WISH = uuid4(), "中风以后下不了楼，想请人理发"


@pytest.fixture
def offered(town):
    do(town, FoundTeam(command_id=uuid4(), team_id=TEAM, name="助老服务队"))
    do(town, JoinTeam(command_id=uuid4(), team_id=TEAM), by=resident(LEFT))
    do(town, JoinTeam(command_id=uuid4(), team_id=TEAM, person_id=RIGHT), by=CLERK)
    assert step(town, AskForHelp, resident(ELDER), about=WISH, on=date(2030, 4, 1)) == "open"
    assert tasks(town, resident(LEFT)) == []
    assert step(town, OfferTask, WORKER, team_id=TEAM, task="上门理发") == "offered"
    return town


def tasks(town, principal):
    return [
        (each.about, bool(each.address))
        for each in queries.get_volunteering(town, principal, GetVolunteering()).tasks
    ]


def record(town, by, minutes, person_id=LEFT):
    return step(town, RecordHours, by, given=(TimeGiven(person_id=person_id, minutes=minutes),))


def decide(town, kind, by, person_id, **given):
    (answer,) = do(town, kind(command_id=uuid4(), team_id=TEAM, person_id=person_id, **given), by=by)
    return answer.get("code", "done")


def team(town, principal):
    return queries.get_volunteering(town, principal, GetVolunteering()).teams[0]


def test_a_volunteer_sees_the_address_only_after_the_leader_has_accepted_them(offered):
    step(offered, JoinTask, resident(LEFT))
    assert decide(offered, NameLeader, CLERK, RIGHT) == "done"
    assert tasks(offered, resident(LEFT)) == [("上门理发", False)]
    assert queries.get_volunteering(offered, WORKER, GetVolunteering()).tasks[0].unaccepted == (LEFT,)
    roster = team(offered, resident(RIGHT)).roster
    assert [(each.person.person_id, each.accepted) for each in roster] == [(LEFT, False), (RIGHT, True)]
    assert decide(offered, AcceptMember, resident(RIGHT), LEFT) == "done"
    assert tasks(offered, resident(LEFT)) == [("上门理发", True)]
    assert team(offered, resident(LEFT)).roster == ()
    assert team(offered, resident(STRANGER)).leader is None


def test_only_the_leader_and_the_service_centre_accept_and_only_those_who_have_joined(offered):
    decide(offered, NameLeader, CLERK, LEFT)
    decide(offered, NameLeader, CLERK, RIGHT)
    for other in (resident(LEFT), resident(STRANGER), WORKER, FOREIGNER):
        assert decide(offered, AcceptMember, other, LEFT) == "forbidden"
    unproven = Principal(subject=str(RIGHT), roles=frozenset({"resident"}), scope=SHARED_PHONE)
    assert decide(offered, AcceptMember, unproven, LEFT) == "proof_needed"
    assert decide(offered, AcceptMember, resident(RIGHT), STRANGER) == "not_found"
    assert decide(offered, NameLeader, FOREIGNER, LEFT) == "not_found"
    assert decide(offered, NameLeader, resident(RIGHT), LEFT) == "forbidden"


@pytest.mark.parametrize(
    "end",
    [
        lambda town: decide(town, AcceptMember, CLERK, LEFT, accepts=False),
        lambda town: [decide(town, JoinTeam, CLERK, LEFT, joins=each) for each in (False, True)],
        lambda town: do(town, moving(LEFT, None, date(2030, 4, 1))),
        lambda town: dies(town, LEFT),
    ],
    ids=["removed", "left and joined again", "moved away", "died"],
)
def test_the_address_and_the_lead_end_with_the_membership(offered, end):
    decide(offered, NameLeader, CLERK, LEFT)
    step(offered, JoinTask, resident(LEFT))
    signed_in = Principal(subject=str(LEFT), roles=frozenset({"resident"}), scope={"community": "c02"})
    end(offered)
    assert tasks(offered, signed_in) == [("上门理发", False)]
    assert decide(offered, AcceptMember, signed_in, RIGHT) == "forbidden"
    assert team(offered, CLERK).leader is None


def test_a_team_reads_the_task_and_only_who_signs_up_the_address(offered):
    for each in (LEFT, RIGHT):
        decide(offered, AcceptMember, CLERK, each)
    step(offered, JoinTask, resident(LEFT))
    assert tasks(offered, resident(LEFT)) == [("上门理发", True)]
    assert tasks(offered, resident(RIGHT)) == [("上门理发", False)]
    assert tasks(offered, resident(ELDER)) == tasks(offered, CLERK) == [(WISH, True)]
    assert tasks(offered, resident(STRANGER)) == tasks(offered, NEIGHBOUR) == []
    assert WISH.encode() not in everything(offered)


def test_nobody_is_signed_up_who_has_not_joined_the_team(offered):
    assert step(offered, JoinTask, CLERK, person_id=STRANGER) == "not_found"
    assert step(offered, JoinTask, resident(LEFT), person_id=RIGHT) == "forbidden"
    assert step(offered, JoinTask, CLERK, person_id=RIGHT) == "offered"


def employ_organiser(town, *, grid=GRID):
    account = make_demo_account("organiser", "王芳", Role.GRID_WORKER, community=grid[:3], grid=grid)
    with town.writing(Context.for_system()) as uow:
        define_accounts(
            [DemoAccount(account.login, replace(account.account, account_id=WORKER.account))], uow
        )


def test_the_next_worker_records_the_hours_of_an_organiser_who_has_left_the_grid(offered):
    employ_organiser(offered, grid="c02-g02")
    step(offered, JoinTask, resident(LEFT))
    assert record(offered, a_worker(GRID), 60) == "kept"


def test_whoever_organised_records_the_hours_and_the_certificate_follows_a_correction(offered):
    employ_organiser(offered)
    step(offered, JoinTask, resident(LEFT))
    assert record(offered, resident(LEFT), 600) == record(offered, a_worker(GRID), 600) == "forbidden"
    assert record(offered, WORKER, 60, RIGHT) == "invalid"
    assert record(offered, WORKER, 60) == "kept"
    first = queries.get_certificate(offered, resident(LEFT), GetCertificate())
    record(offered, CLERK, 90)
    second = queries.get_certificate(offered, CLERK, GetCertificate(person_id=LEFT))
    assert [(each.task, each.minutes, each.issuer.zh) for each in second.lines] == [
        ("上门理发", 90, "段南沟社区")
    ]
    assert first.number != second.number
    assert reported_care(offered) == {"help": 1}
    own = get_own_record(offered, resident(LEFT), GetOwnRecord())
    assert (own.volunteered, [each.revealed_to for each in own.seen_by]) == (second.lines, [CLERK.subject])
    assert (
        refused(lambda: queries.get_certificate(offered, FOREIGNER, GetCertificate(person_id=LEFT)))
        == "not_found"
    )
    assert (
        refused(lambda: queries.get_certificate(offered, resident(RIGHT), GetCertificate(person_id=LEFT)))
        == "forbidden"
    )


def test_nobody_else_at_home_reads_a_request(offered):
    assert [
        len(get_own_record(offered, resident(each), GetOwnRecord()).notes) for each in (ELDER, DAUGHTER)
    ] == [
        1,
        0,
    ]


def test_whoever_has_left_the_team_can_still_withdraw(offered):
    step(offered, JoinTask, resident(LEFT))
    do(offered, JoinTeam(command_id=uuid4(), team_id=TEAM, joins=False), by=resident(LEFT))
    assert len(tasks(offered, resident(LEFT))) == 1
    step(offered, JoinTask, resident(LEFT), joins=False)
    assert tasks(offered, resident(LEFT)) == []
