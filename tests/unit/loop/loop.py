"""Three services round one case, with every message held until somebody lets it through."""

from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime, timedelta
from typing import Any, NamedTuple
from uuid import NAMESPACE_OID, UUID, uuid4, uuid5

import msgspec

from chassis.data.working_years import WorkingYears
from chassis.principal import Principal, get_system_principal
from chassis.processing.events import on
from chassis.refusal import NotFound, Refusal
from chassis.working_calendar import Calendar
from contracts.dispatch import commands as dispatch
from contracts.envelope import CloudEvent
from contracts.governance.commands import conference as governance
from contracts.intake.commands import cases as intake
from contracts.intake.commands import corrections
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.events import CaseCancelled, CaseMerged
from contracts.intake.views.cases import Channel
from contracts.registry.events import Tier
from contracts.vocabulary import (
    Evidence,
    Kind,
    LawfulChannel,
    MediaKind,
    RefusalReason,
    SuspensionReason,
    Urgency,
)
from services.dispatch.responsibility import repository as matrix
from services.dispatch.responsibility.matrix import Assignment, Matrix
from services.dispatch.work_order import handlers as dispatch_handlers
from services.dispatch.work_order import repository as orders
from services.dispatch.work_order import routes
from services.dispatch.work_order.corrections.handlers import recall_withdrawn_case
from services.dispatch.work_order.work_order import WorkOrder
from services.governance.meeting import handlers as governance_handlers
from services.governance.meeting import repository as conference
from services.governance.meeting.lifecycle import State as ItemState
from services.governance.reference import repository as known
from services.intake.case import timers
from services.intake.case.handlers import loop as intake_handlers
from services.intake.case.lifecycle.time_limits import CurrentDeadline, get_current_deadline
from services.intake.case.model.case import Case
from services.intake.case.store import repository as cases
from services.intake.case.store.saving import save
from services.intake.danger.handlers import COMMANDS
from services.intake.danger.timers import confirm_overdue
from services.intake.recognition.repository import CurrentRecogniser, build_recogniser
from services.intake.recognition.routing import Routing
from services.intake.reference import repository as mirror
from services.intake.reference.values import Category, Department, LocalLead, Place
from tests.support.memory import Line, MemoryService
from tests.support.traits import traits_of

START = datetime(2012, 6, 18, 1, 0, tzinfo=UTC)
LONG_AGO = date(2012, 1, 1)
GRID, COMMUNITY, CATEGORY = "c01-g01", "c01", "0202"
LEAD, HELPER, OTHER = "CGJ", "GDS", "ZJJ"
SLOW, PIPES, GAS = "0203", "0204", "0402"
# The department, the urgency and the limit of each category.
CATEGORIES = {
    CATEGORY: (LEAD, Urgency.NORMAL, "3wd"),
    SLOW: (LEAD, Urgency.COMPLEX, "15wd"),
    PIPES: (OTHER, Urgency.NORMAL, "5wd"),
    GAS: (OTHER, Urgency.URGENT, "2h"),
}
SAID = "灯还是不亮, 请再派人到现场看看。"

Command = Any


def somebody(name: str, *roles: str, **scope: str) -> Principal:
    return Principal(subject=str(uuid5(NAMESPACE_OID, name)), roles=frozenset(roles), scope=scope)


REPORTER = somebody("reporter", "resident")
NEIGHBOUR = somebody("neighbour", "resident")
WORKER = somebody("worker", "grid_worker", community=COMMUNITY, grid=GRID)
CLERK = somebody("clerk", "clerk", community=COMMUNITY)
DISPATCHER = somebody("dispatcher", "dispatcher")
ARCHIVIST = somebody("archivist", "archivist")
OFFICERS = {
    code: somebody(f"officer {code}", "department", department=code) for code in (LEAD, HELPER, OTHER)
}


class Deed(NamedTuple):
    """Something that somebody may try at any time."""

    name: str
    by: Principal
    service: str
    command: Callable[[Loop], Command | None]


class Loop:
    """Intake, dispatch and governance, one case, and the lines between them."""

    def __init__(self) -> None:
        self.now, self.officers = START, OFFICERS
        self.case_id = UUID(int=1)
        self.master_id = UUID(int=2)
        self.services = {each.name: each for each in (_intake(), _dispatch(), _governance())}
        for code, category in CATEGORIES.items():
            self.define(code, *category)

    def define(self, code: str, department: str, urgency: Urgency, limit: str, kind=Kind.COMPONENT) -> None:
        """Tell intake and dispatch of a category."""
        common = {"department": department, "urgency": urgency, "kind": kind, "valid_from": LONG_AGO}
        common["traits"] = traits_of(code, kind, urgency)
        self.services["intake"].tables[mirror.CategoryStore][code] = Category(code=code, **common)
        held = Assignment(category=code, limit=limit, **common)
        self.services["dispatch"].tables[matrix.Responsibilities][code] = Matrix(assignments=(held,))

    # What is asked.

    def attempt(self, deed: Deed) -> Refusal | None:
        """Let somebody try; return why it was refused. A refusal changes nothing."""
        command = deed.command(self)
        if command is None:
            return NotFound()
        service = self.services[deed.service]
        before = _picture(service)
        try:
            service.carry_out(command, deed.by, now=self.now)
        except Refusal as refusal:
            assert _picture(service) == before, f"{deed.name} was refused and changed something"
            return refusal
        return None

    def do(self, deed: Deed) -> None:
        """Let somebody do what must be possible now."""
        refusal = self.attempt(deed)
        assert refusal is None, (deed.name, refusal)

    def walk(self, *names: str) -> None:
        """Let things be done one after the other, each told to everybody at once."""
        for name in names:
            self.do(deed(name))
            self.drain()

    def wait(self, **length: int) -> None:
        """Let time pass, and intake watch its limits."""
        self.now += timedelta(**length)
        service = self.services["intake"]
        for case in self.cases():
            with service.writing(now=self.now, principal=get_system_principal()) as uow:
                if case.danger.due_at is not None and case.danger.due_at < self.now:
                    save(confirm_overdue(case, uow), uow)
                timers.enforce_limit(uow.store(cases.CaseStore).get(case.case_id), uow)

    # What is told.

    def held(self) -> Iterator[tuple[str, Line]]:
        """Give every (receiver, line) with something that has not arrived."""
        for source in self.services.values():
            for line, events in source.lines.items():
                for receiver in self.services.values():
                    follows = receiver is not source
                    if follows and receiver.cursors[line] < len(events):
                        yield receiver.name, line

    def let_through(self, receiver: str, line: Line) -> None:
        """Deliver the next event of a line."""
        assert self.services[receiver].take(
            self._event(line, self.services[receiver].cursors[line]), now=self.now
        )

    def repeat(self, receiver: str, line: Line, position: int) -> None:
        """Deliver an event again: nothing may happen."""
        service = self.services[receiver]
        before = _picture(service)
        assert not service.take(self._event(line, position), now=self.now)
        assert _picture(service) == before

    def drain(self) -> None:
        """Let everything through."""
        while held := sorted(self.held()):
            self.let_through(*held[0])

    def _event(self, line: Line, position: int) -> CloudEvent:
        return self.services[line[0]].lines[line][position]

    # What stands.

    @property
    def case(self) -> Case | None:
        found: Case | None = self.services["intake"].tables[cases.CaseStore].get(self.case_id)
        return found

    def cases(self) -> list[Case]:
        return list(self.services["intake"].tables[cases.CaseStore].values())

    def supporters(self, case_id: UUID) -> set[UUID]:
        return {
            each.account_id for each in self.services["intake"].tables[cases.SupporterStore].get(case_id, ())
        }

    def deadline(self) -> CurrentDeadline:
        """Return the due time that the case shows, and whom it waits for."""
        case = self.case
        assert case is not None
        wait = self.services["intake"].tables[cases.WaitStore].get(case.case_id)
        return get_current_deadline(case.state, wait, due_at=case.work.due_at, provisional=False)

    def orders(self) -> list[WorkOrder]:
        """Return the case's orders, oldest first."""
        found = self.services["dispatch"].tables[orders.Orders].values()
        return [order for order in found if order.case_id == self.case_id]

    @property
    def order(self) -> WorkOrder | None:
        """The case's newest order."""
        found = self.orders()
        return found[-1] if found else None

    def item(self) -> Any:
        """Return the open agenda item, None where there is none."""
        items = self.services["governance"].tables[conference.Items].values()
        return next((item for item in items if item.state in (ItemState.WAITING, ItemState.ON_AGENDA)), None)


def _picture(service: MemoryService) -> Any:
    """Return all that a service holds, to be compared."""
    return (
        {cls.__name__: dict(table) for cls, table in service.tables.items() if table},
        {cls.__name__: len(rows) for cls, rows in service.journals.items() if rows},
        {line: len(events) for line, events in service.lines.items() if events},
    )


# No year is loaded: every one is Monday to Friday.
_MONDAY_TO_FRIDAY: Any = {WorkingYears: {"calendar": property(lambda _: Calendar.of())}}


def _intake() -> MemoryService:
    def lives(service: MemoryService) -> dict[Any, Any]:
        found: dict[Any, tuple[Any, ...]] = {}
        for entry in service.journals[cases.Timeline]:
            found[entry.case_id] = (*found.get(entry.case_id, ()), entry)
        return found

    def categories(service: MemoryService) -> tuple[Category, ...]:
        return tuple(service.tables[mirror.CategoryStore].values())

    service = MemoryService(
        "intake",
        events=intake_handlers.EVENTS,
        commands=(*intake_handlers.COMMANDS, *COMMANDS),
        derived={
            cases.StoredTimelines: lives,
            CurrentRecogniser: lambda each: {
                "current": build_recogniser(None, Routing(categories(each), START.date()))
            },
            mirror.PurposeHolders: lambda each: {mirror.PurposeHolders.KEY: categories(each)},
            mirror.LocalLeads: lambda each: {
                code: LocalLead(code=code, name=unit.name, remit=unit.remit)
                for code, unit in each.tables[mirror.DepartmentStore].items()
                if unit.remit
            },
        },
        methods=_MONDAY_TO_FRIDAY,
    )
    service.tables[mirror.PlaceStore][GRID] = Place(
        code=GRID, tier=Tier.GRID, parent=COMMUNITY, valid_from=LONG_AGO, valid_to=None, above="140303"
    )
    service.tables[mirror.DepartmentStore].update({code: Department(code=code) for code in OFFICERS})
    return service


def _dispatch() -> MemoryService:
    service = MemoryService(
        "dispatch",
        events=(
            *dispatch_handlers.EVENTS,
            on(CaseMerged, dispatch_handlers.recall_merged_case),
            on(CaseCancelled, recall_withdrawn_case),
        ),
        commands=routes.COMMANDS,
        methods={
            **_MONDAY_TO_FRIDAY,
            matrix.Departments: {"has_queue": lambda *_: True},
            orders.Orders: {"peek": orders.Orders.get},
        },
    )
    service.tables[matrix.Departments].update(
        {code: matrix.Department(code, code, code) for code in OFFICERS}
    )
    return service


def _governance() -> MemoryService:
    def waiting(store: Any) -> list[Any]:
        items = service.tables[conference.Items]
        store.prefetch(list(items))
        return [item for item in items.values() if item.state is ItemState.WAITING]

    service = MemoryService(
        "governance",
        events=governance_handlers.EVENTS,
        commands=governance_handlers.COMMANDS,
        methods={conference.Items: {"lock_waiting": waiting}},
    )
    service.tables[known.Departments].update({code: known.Department(code, code, code) for code in OFFICERS})
    return service


# Everything that anybody may try.


def _photo() -> tuple[Evidence, ...]:
    return (Evidence(media_id=uuid4(), sha256="ab" * 32, kind=MediaKind.PHOTO),)


def _of_case(kind: type[Any], **fields: Any) -> Callable[[Loop], Command]:
    def make(loop: Loop) -> Command:
        given = {name: value() if callable(value) else value for name, value in fields.items()}
        return kind(command_id=uuid4(), case_id=loop.case_id, **given)

    return make


def _of_order(kind: type[Any], **fields: Any) -> Callable[[Loop], Command | None]:
    def make(loop: Loop) -> Command | None:
        if loop.order is None:
            return None
        given = {name: value(loop) if callable(value) else value for name, value in fields.items()}
        return kind(command_id=uuid4(), order_id=loop.order.id, **given)

    return make


def _handed_in(loop: Loop, *, by: str, kind: dispatch.StatementKind | None) -> dict[str, Any]:
    """Hand in what a step will name; refused where the step would be refused as well."""
    assert loop.order is not None
    paper = uuid4()
    common = {"command_id": uuid4(), "order_id": loop.order.id, "text": SAID}
    command: Any
    if kind is None:
        contact = dispatch.ContactRecord(at=loop.now, channel="phone")
        command = dispatch.HandInResult(**common, result_id=paper, contact=contact, evidence=_photo())
    else:
        command = dispatch.HandInStatement(
            **common, statement_id=paper, kind=kind, legal_basis="《条例》第三条"
        )
    receipt = loop.services["dispatch"].carry_out(command, loop.officers[by], now=loop.now)
    names = ("result_id", "result_sha256") if kind is None else ("statement_id", "statement_sha256")
    return dict(zip(names, (paper, receipt.sha256), strict=True))


def _named(
    kind: type[Any], *, by: str, paper: dispatch.StatementKind | None, **fields: Any
) -> Callable[[Loop], Command | None]:
    def make(loop: Loop) -> Command | None:
        if loop.order is None:
            return None
        try:
            handed_in = _handed_in(loop, by=by, kind=paper)
        except Refusal:
            return None
        return kind(command_id=uuid4(), order_id=loop.order.id, **handed_in, **fields)

    return make


def _in_a_week(loop: Loop) -> date:
    return loop.now.date() + timedelta(days=7)


def _report(loop: Loop) -> Command:
    return intake.ReportCase(
        command_id=uuid4(),
        case_id=loop.case_id,
        grid=GRID,
        text=SAID,
        occurred_at=loop.now,
        channel=Channel.APP,
        separate=True,
    )


def _report_another(loop: Loop) -> Command:
    return msgspec.structs.replace(_report(loop), case_id=loop.master_id, category=CATEGORY)


def _convene(loop: Loop) -> Command:
    return governance.ConveneMeeting(
        command_id=uuid4(), meeting_id=uuid4(), held_on=loop.now.date(), title="联席会议"
    )


def _of_item(kind: type[Any], **fields: Any) -> Callable[[Loop], Command | None]:
    def make(loop: Loop) -> Command | None:
        item = loop.item()
        if item is None or item.meeting_id is None:
            return None
        given = {name: value(loop) if callable(value) else value for name, value in fields.items()}
        return kind(
            command_id=uuid4(), resolution_id=uuid4(), meeting_id=item.meeting_id, item_id=item.id, **given
        )

    return make


def _merge(loop: Loop) -> Command:
    return intake.MergeCase(command_id=uuid4(), case_id=loop.case_id, master_id=loop.master_id)


def _attempt_at(loop: Loop) -> Command:
    return intake.RecordAttempt(command_id=uuid4(), case_id=loop.case_id, channel=Channel.PHONE, at=loop.now)


REPORT = Deed("report", REPORTER, "intake", _report)
REPORT_ANOTHER = Deed("report another", REPORTER, "intake", _report_another)
OF_CASE = (
    Deed("withdraw", REPORTER, "intake", _of_case(intake.WithdrawCase)),
    Deed("ask the reporter", DISPATCHER, "intake", _of_case(intake.AskReporter, question=SAID)),
    Deed("answer the question", REPORTER, "intake", _of_case(intake.AnswerQuestion, text=SAID)),
    Deed("merge", DISPATCHER, "intake", _merge),
    Deed(
        "refuse",
        DISPATCHER,
        "intake",
        _of_case(intake.RefuseCase, reason=RefusalReason.IN_COURT, channel=LawfulChannel.COURT),
    ),
    Deed(
        "classify",
        DISPATCHER,
        "intake",
        _of_case(intake.ClassifyCase, category=CATEGORY, co_handlers=(HELPER,)),
    ),
    Deed("pass the check", WORKER, "intake", _of_case(intake.PassCheck, evidence=_photo)),
    Deed("fail the check", WORKER, "intake", _of_case(intake.FailCheck, reason=SAID, evidence=_photo)),
    Deed("record an attempt", CLERK, "intake", _attempt_at),
    Deed("record unreachable", CLERK, "intake", _of_case(intake.RecordUnreachable)),
    Deed(
        "be satisfied",
        CLERK,
        "intake",
        _of_case(intake.RecordSatisfied, resolved=True, score=5, channel=Channel.PHONE),
    ),
    Deed(
        "be dissatisfied",
        CLERK,
        "intake",
        _of_case(intake.RecordDissatisfied, reason=SAID, channel=Channel.PHONE),
    ),
    Deed("reopen", REPORTER, "intake", _of_case(intake.ReopenCase, reason=SAID)),
    Deed("archive", ARCHIVIST, "intake", _of_case(intake.ArchiveCase)),
)
OF_MISTAKES = (
    *(
        Deed(
            f"correct to {code}",
            DISPATCHER,
            "intake",
            _of_case(corrections.CorrectCategory, category=code, reason=SAID),
        )
        for code in CATEGORIES
    ),
    Deed("unmerge", DISPATCHER, "intake", _of_case(corrections.UnmergeCase, reason=SAID)),
    Deed("restore", DISPATCHER, "intake", _of_case(corrections.RestoreCase, reason=SAID)),
    Deed("undo the withdrawal", REPORTER, "intake", _of_case(corrections.RestoreCase, reason=SAID)),
    Deed("stop waiting", DISPATCHER, "intake", _of_case(corrections.ResumeTriage, reason=SAID)),
    Deed("smell gas", REPORTER, "intake", _of_case(corrections.AddText, text="楼道里有很浓的煤气味")),
    Deed("confirm the danger", DISPATCHER, "intake", _of_case(ConfirmDanger)),
    Deed("dismiss the danger", DISPATCHER, "intake", _of_case(DismissDanger)),
    Deed("support", NEIGHBOUR, "intake", _of_case(intake.SupportCase)),
)
_S = dispatch.StatementKind
OF_LEAD = tuple(
    deed
    for code in (LEAD, OTHER)
    for deed in (
        Deed(f"{code} signs", OFFICERS[code], "dispatch", _of_order(dispatch.SignOrder)),
        Deed(
            f"{code} returns",
            OFFICERS[code],
            "dispatch",
            _named(dispatch.ReturnOrder, by=code, paper=_S.RETURN),
        ),
        Deed(
            f"{code} asks for more time",
            OFFICERS[code],
            "dispatch",
            _named(dispatch.AskExtension, by=code, paper=_S.EXTENSION, days=2),
        ),
        Deed(
            f"{code} asks to suspend",
            OFFICERS[code],
            "dispatch",
            _of_order(dispatch.AskSuspension, reason=SuspensionReason.SEASON, review_on=_in_a_week),
        ),
        Deed(
            f"{code} completes",
            OFFICERS[code],
            "dispatch",
            _named(dispatch.CompleteOrder, by=code, paper=None),
        ),
    )
)
OF_HELPER = (
    Deed(
        "the helper does its part",
        OFFICERS[HELPER],
        "dispatch",
        _named(dispatch.CompletePart, by=HELPER, paper=None),
    ),
)
OF_DISPATCHER = (
    Deed("redirect", DISPATCHER, "dispatch", _of_order(dispatch.RedirectOrder, department=OTHER)),
    Deed("redirect back", DISPATCHER, "dispatch", _of_order(dispatch.RedirectOrder, department=LEAD)),
    Deed("recall", DISPATCHER, "dispatch", _of_order(dispatch.RecallOrder, reason=SAID)),
    Deed("grant more time", DISPATCHER, "dispatch", _of_order(dispatch.GrantExtension)),
    Deed("deny more time", DISPATCHER, "dispatch", _of_order(dispatch.DenyExtension, reason=SAID)),
    Deed(
        "grant suspension", DISPATCHER, "dispatch", _of_order(dispatch.GrantSuspension, review_on=_in_a_week)
    ),
    Deed("deny suspension", DISPATCHER, "dispatch", _of_order(dispatch.DenySuspension, reason=SAID)),
    Deed("resume", DISPATCHER, "dispatch", _of_order(dispatch.ResumeOrder)),
    Deed(
        "excuse the helper",
        DISPATCHER,
        "dispatch",
        _of_order(dispatch.ExcusePart, department=HELPER, reason=SAID),
    ),
)
OF_CONFERENCE = (
    Deed("convene", DISPATCHER, "governance", _convene),
    Deed(
        "adopt",
        DISPATCHER,
        "governance",
        _of_item(governance.AdoptResolution, lead=OTHER, due_on=_in_a_week, text=SAID),
    ),
    Deed("decline", DISPATCHER, "governance", _of_item(governance.DeclineItem, reason=SAID)),
)
EVERY = (REPORT, REPORT_ANOTHER, *OF_CASE, *OF_MISTAKES, *OF_LEAD, *OF_HELPER, *OF_DISPATCHER, *OF_CONFERENCE)


def deed(name: str) -> Deed:
    return next(each for each in EVERY if each.name == name)
