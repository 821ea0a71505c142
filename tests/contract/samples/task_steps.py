"""One fixed instance of each message about disputed tasks, and about their checks and lists."""

from contracts.governance import queries
from contracts.governance.commands import tasks as commands
from contracts.governance.views import tasks as views
from contracts.registry.commands.lists import ReleaseList
from contracts.registry.queries.lists import RevealReleasedList
from contracts.registry.views.lists import ListColumn, PeopleFilter, ReleasedList
from tests.contract.samples.common import AT, CASE, COMMAND, DAY, MASTER, ORDER

_IDS = {"command_id": COMMAND, "task_id": MASTER}
_RELEASE = {"columns": (ListColumn.NAME,), "reason": "发放津贴"}
_DISPUTE = {"ground": views.TaskGround.UNFUNDED, "reason": "没有经费"}
_RULING = {"ruling": views.TaskOutcome.FUNDED, "reason": "费随事转", "funding_fen": 500}
RELEASED = ReleasedList(release_id=ORDER, people=12, until=AT)
TASK = views.OwnTask(
    task_id=MASTER,
    department="MZJ",
    community="c01",
    item="elderly_care",
    text="高龄老人名单",
    due_on=DAY,
    funding_fen=500,
    proposed_at=AT,
    reports=(),
    request=views.TaskRequestView(
        kind=views.TaskKind.LIST, people=views.TaskPeople(min_age=80), wants_names=True
    ),
    disputes=(
        views.TaskDispute(
            at=AT,
            **_DISPUTE,
            funding_fen=0,
            funding_on=DAY,
            rulings=(views.TaskRuling(at=AT, by=CASE, **_RULING),),
        ),
    ),
    releases=(views.TaskRelease(release_id=ORDER, at=AT, by=CASE, people=12, until=AT, **_RELEASE),),
)

COMMANDS = (
    commands.DisputeTask(**_IDS, **_DISPUTE),
    commands.RetractTaskDispute(**_IDS),
    commands.RuleOnTask(**_IDS, **_RULING),
    commands.LinkTaskCanvass(**_IDS, canvass_id=ORDER),
    commands.ReleaseTaskNames(**_IDS, released=RELEASED, **_RELEASE),
    commands.RevokeTaskNames(**_IDS),
)
RELEASE = ReleaseList(
    command_id=COMMAND,
    release_id=ORDER,
    department="MZJ",
    filter=PeopleFilter(min_age=80),
    columns=(ListColumn.NAME,),
)
QUERIES = (
    queries.GetOwnTask(task_id=MASTER),
    queries.CheckTaskRelease(release=commands.ReleaseTaskNames(**_IDS, released=RELEASED, **_RELEASE)),
    queries.ListDisputedTasks(),
    queries.GetTaskBurden(since=DAY, until=DAY),
    RevealReleasedList(release_id=ORDER, filter=PeopleFilter(min_age=80), in_chinese=False),
)
ANSWERS = (
    TASK,
    views.TaskBurdens(
        items=(
            views.TaskBurden(
                department="MZJ",
                tasks=3,
                communities=2,
                funding_fen=500,
                arrived_fen=0,
                disputed=1,
                withdrawn=0,
            ),
        )
    ),
)
