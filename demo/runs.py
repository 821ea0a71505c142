"""The two runs of the demo: the half-year with its report, and one day with a running commentary."""

import os
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import date, datetime, timedelta
from datetime import time as clock_time
from pathlib import Path

from msgspec.structs import replace

from chassis.local_time import SHANGHAI
from contracts.topology import name_department_user
from demo import report_view
from demo.actions import ActionExecutor
from demo.commentary import Commentary, Names
from demo.departments import Departments, OnMessage
from demo.http_client import Client
from demo.life.community_life import open_community_life
from demo.plans.one_day import DAY, plan_one_day
from demo.plans.plan import Plan, plan_half_year
from demo.plans.slots import BEGIN, END, Slot
from demo.progress import ProgressBar
from demo.reform import open_reform
from demo.report import DemoReport, make_report
from demo.runner import PlanRunner, ProgressCallbacks
from demo.users import API, Users
from ops.admin import clock as cell_clock
from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.runtime.department_settings import read_settings
from ops.runtime.display import Display
from ops.runtime.startup import Startup, delete_data
from ops.servers.servers import Servers
from services.registry.places import reference_data

_LIVE_S = 175.0
# A broker that was killed on a slow machine is back within a minute or two.
_RETRY_FOR_S = 180.0
_TIMERS = "QIAOTOU_DUE_POLL_S"
SETTINGS = {
    # A day passes in seconds, and whatever falls due on it must be done before the next one.
    _TIMERS: "0.25",
    # Strong hashes would protect a password that is printed anyway, and take a minute for 300 users.
    "QIAOTOU_ARGON2": "1,1024,1",
}
_JUST_AFTER_MIDNIGHT = clock_time(0, 5)


def run_half_year(
    folder: Path, display: Display, *, seed: int, scale: float, reform: bool = False
) -> DemoReport:
    """Run the half-year in a new cell and report on it. Raises: OperatorError, RefusedError."""
    began = time.monotonic()
    data = reference_data.read()
    cell, plan = _start_cell_and_plan(
        folder, display, lambda: plan_half_year(seed, scale, data), before_reform=reform
    )
    if reform:
        _run_reform(cell, display)
    display.print()
    with ProgressBar(plan, display.console) as progress, open_community_life(cell) as life:

        def slot_started(slot: Slot) -> None:
            progress.slot_started(slot)
            life.slot_started(slot)

        run_plan(cell, plan, ProgressCallbacks(slot_started, progress.action_done))
        counted = life.count_activities()
    with display.stage("Publishing and verifying figures"):
        report = replace(make_report(cell, plan, since=BEGIN, until=END), **counted)
    report_view.show(report, report_view.map_community_names(data), display.console)
    display.print(
        f"志愿服务队 volunteer teams {report.teams}; 有民情日志的网格 grids with a diary {report.diaries}"
    )
    display.print(f"[dim]{len(plan.cases):,} cases in {time.monotonic() - began:.0f} s.[/dim]")
    return report


def _run_reform(cell: Cell, display: Display) -> None:
    """Carry out the reform in the six weeks before the half-year, and print its result."""
    clock = cell_clock.open_clock(cell)

    def on(days_before: int) -> date:
        day = BEGIN - timedelta(days=days_before)
        clock.set(
            datetime.combine(day, _JUST_AFTER_MIDNIGHT, SHANGHAI), backwards=True, within_s=_RETRY_FOR_S
        )
        return day

    with open_reform(cell) as reform:
        with display.stage("Seven communities and a street office become five"):
            drafted_on = on(42)
            reform.furnish()
            reform.draft(BEGIN)
            reform.consult(until=drafted_on + timedelta(days=30))
            on(11)
            reform.approve()
            for body in ("representatives", "committee"):
                reform.elect(body, on(4))
            on(0)
            reform.wait_until_in_force()
            reform.hand_over(BEGIN)
        display.table("区直管社区 the reform", ("", "grids", "staff", "m²", "yuan"), reform.list_units())


def run_one_day(folder: Path, display: Display, *, seed: int) -> None:
    """Run one day in three minutes, with a commentary. Raises: OperatorError, RefusedError."""
    data = reference_data.read()
    cell, plan = _start_cell_and_plan(folder, display, lambda: plan_one_day(seed, data))
    display.print(f"\n[bold]{DAY.isoformat()}, 矿区一天 · a day of the district[/bold]\n")
    commentary = Commentary(display.console, Names.of(data))
    run_plan(
        cell,
        plan,
        ProgressCallbacks(commentary.slot_started, commentary.action_done),
        min_slot_s=_LIVE_S / len(plan.slots),
        on_message=commentary.department_received,
    )
    _print_day_summary(cell, display)


def _start_cell_and_plan(
    folder: Path, display: Display, make_plan: Callable[[], Plan], *, before_reform: bool = False
) -> tuple[Cell, Plan]:
    """Start a cell, and compute the plan meanwhile."""
    with ThreadPoolExecutor(1) as pool:
        # Planning takes a second or two, in which the servers start.
        planning = pool.submit(make_plan)
        return start_cell(folder, display, before_reform=before_reform), planning.result()


def start_cell(folder: Path, display: Display, *, before_reform: bool = False) -> Cell:
    """Start an empty cell whose timers run often. Raises: OperatorError."""
    delete_data(Cell(folder))
    cell = Cell(folder)
    if before_reform:
        DepartmentList(cell).begin_before_reform()
    for name, value in SETTINGS.items():
        os.environ.setdefault(name, value)
    Startup(cell, display, mode="demo").run()
    return cell


def run_plan(
    cell: Cell,
    plan: Plan,
    callbacks: ProgressCallbacks,
    *,
    min_slot_s: float = 0.0,
    on_message: OnMessage = lambda *_: None,
) -> None:
    """Carry out a plan. Raises: OperatorError, RefusedError.

    `on_message` is called with every message that a department receives.
    """
    with open_plan_runner(
        cell,
        plan,
        callbacks,
        min_slot_s=min_slot_s,
        timers_s=float(os.environ[_TIMERS]),
        on_message=on_message,
    ) as runner:
        runner.run([*plan.slots, _make_final_slot(plan)])


@contextmanager
def open_plan_runner(
    cell: Cell,
    plan: Plan,
    callbacks: ProgressCallbacks,
    *,
    min_slot_s: float = 0.0,
    timers_s: float = 0.0,
    on_message: OnMessage = lambda *_: None,
) -> Iterator[PlanRunner]:
    """Connect the users and departments of a cell, and yield the runner of a plan."""
    access = {code: read_settings(cell, code) for code in DepartmentList(cell).codes()}
    users = Users(
        *cell.gateway,
        departments={code: each["QIAOTOU_TOKEN"] for code, each in access.items()},
        retry_for_s=_RETRY_FOR_S,
    )
    # Not the address in their settings, which may be one for other machines.
    broker = Servers(cell).broker
    departments = Departments({code: broker.url(name_department_user(code)) for code in access}, on_message)
    run = f"demo-{plan.seed}-{plan.scale:g}"
    runner = PlanRunner(
        plan,
        cell_clock.open_clock(cell),
        ActionExecutor(users, departments, run=run, timeout_s=_RETRY_FOR_S),
        departments,
        timers_s=timers_s,
        retry_for_s=_RETRY_FOR_S,
        callbacks=callbacks,
        min_slot_s=min_slot_s,
    )
    departments.start()
    try:
        yield runner
    finally:
        departments.stop()
        users.close()


def _make_final_slot(plan: Plan) -> Slot:
    """Return an extra slot just after the plan's end, in which the remaining due work is done."""
    last = plan.slots[-1]
    at = datetime.combine(last.day + timedelta(days=1), _JUST_AFTER_MIDNIGHT, SHANGHAI)
    return Slot(len(plan.slots), at, works=False)


def _print_day_summary(cell: Cell, display: Display) -> None:
    period = f"since={DAY.isoformat()}&until={(DAY + timedelta(days=1)).isoformat()}"
    with closing(Client(*cell.gateway)) as client:
        found = client.get(f"{API}/figures?{period}")["groups"][0]["figures"]
    figures = {each["figure"]: (each["numerator"], each["denominator"]) for each in found}
    closed, reported = figures["completion"]
    spot, _ = figures["spot"]
    others = figures["reporting"][1] - figures["reporting"][0]
    display.print(
        f"\n[bold]当日 that day[/bold]: 网格员上报 grid workers reported {reported}, 办结 closed {closed}; "
        f"他人反映 others {others}; 当场解决 on the spot {spot}."
    )
