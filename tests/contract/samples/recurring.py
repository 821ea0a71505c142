"""One fixed instance of each message about recurring problems."""

from contracts.intake import recurring_queries as queries
from contracts.intake.commands import recurring as commands
from contracts.intake.views import recurring as views
from tests.contract.samples.common import AT, CASE, COMMAND, LATER, an_id

_ID = an_id(81)
COMMANDS = (
    commands.DecideProblem(command_id=COMMAND, problem_id=_ID, step="referred"),
    commands.LinkProblemTopic(command_id=COMMAND, problem_id=_ID, topic_id=an_id(82)),
    commands.SplitProblem(command_id=COMMAND, problem_id=_ID, part_id=an_id(83), case_ids=(CASE,)),
    commands.RejoinProblem(command_id=COMMAND, problem_id=_ID),
)
QUERIES = (
    queries.ListRecurringProblems(view="growing", limit=50, offset=50),
    queries.GetRecurringProblem(problem_id=_ID),
)
_SUMMARY = views.ProblemSummary(
    problem_id=_ID,
    place="向阳街",
    grid="c01-g03",
    category="0202",
    excerpt="向阳街路灯不亮",
    status=views.ProblemStep.REFERRED,
    case_ids=(CASE,),
    open=1,
    recent=1,
    previous=0,
)
_CASE = views.ProblemCase(
    case_id=CASE,
    number="140303-20260302-000001",
    excerpt="向阳街路灯不亮",
    state="reported",
    reported_at=AT,
    closed_at=None,
    building=None,
    point=None,
)
ANSWERS = (
    views.RecurringProblems(items=(_SUMMARY,), more=False, grouped_cases=40),
    views.RecurringProblem(
        summary=_SUMMARY,
        cases=(_CASE,),
        closed=0,
        came_back=0,
        effect=views.ProblemEffect(since=AT, before=1, after=0, stopped=False),
        split_from=None,
        decisions=(views.ProblemDecision(step=views.ProblemStep.REFERRED, at=AT, by=an_id(84)),),
        at=LATER,
    ),
    views.ProblemReceipt(problem_id=_ID),
)
