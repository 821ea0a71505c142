"""`./qiaotou up` and `down`."""

import threading
from pathlib import Path

import click
from click.core import ParameterSource

from chassis.config import MODES
from ops import settings
from ops.backup import target
from ops.cell import Cell, SharedFolderError
from ops.commands.common import (
    cell_option,
    format_cell_option,
    format_restart_command,
    ignore_interrupts,
    interrupt_on_sigterm,
    require_cell,
    save_shell_settings,
)
from ops.errors import OperatorError
from ops.program import end_processes
from ops.recovery import trial
from ops.runtime import address, auto_replies, first_cases, systemd
from ops.runtime.backup_schedule import get_target_file
from ops.runtime.department_settings import format_load_command, get_api_url
from ops.runtime.display import Display
from ops.runtime.mode import DEMO, PRODUCTION, read_requested_mode, refuse_missing_production, resolve_mode
from ops.runtime.monitoring import apply_prometheus_choice
from ops.runtime.processes import DIRECT, STOP_STAGES, Wiring
from ops.runtime.startup import Startup, install_optional_packages
from ops.runtime.status import OK, Component, list_components
from ops.runtime.supervision import Supervisor


@click.command()
@cell_option
@click.option("--detach", is_flag=True, help="Return once every process is healthy.")
@click.option("--lan", is_flag=True, help="Let phones in the same network open it; prints a QR code.")
@click.option(
    "--port", type=click.IntRange(1, 65535), help="The port of the web pages and the API, from now on."
)
@click.option("--empty", is_flag=True, help="Leave out the first cases of a new demo cell.")
@click.option(
    "--prometheus/--no-prometheus",
    default=None,
    help="Start Prometheus, for alerts and graphs. It is started unless QIAOTOU_PROMETHEUS is off.",
)
@click.option(
    "--mode",
    type=click.Choice(MODES),
    default=DEMO,
    help="A new cell is a demo unless ./qiaotou init has prepared it for production. It stays what it is.",
)
@click.pass_context
def up(
    context: click.Context,
    folder: Path,
    mode: str,
    port: int | None,
    *,
    detach: bool,
    lan: bool,
    empty: bool,
    prometheus: bool | None,
) -> None:
    """Start the cell, and stop it on Ctrl-C."""
    cell = Cell(folder)
    display = Display()
    interrupt_on_sigterm()
    with cell.locked("cell"):
        is_asked = context.get_parameter_source("mode") is not ParameterSource.DEFAULT
        mode = _choose_mode(cell, mode if is_asked else None, lan=lan)
        if was_running := Supervisor(cell).is_running():
            _join_running_cell(cell, display, port)
        else:
            cell.secrets.read_all()  # without them nothing can be started
            # Adopt those of the last start now: a start that fails must not become the last one.
            settings.save(cell, {})
            if warning := systemd.record_start(cell):
                display.warning(warning)
            if port is not None:
                cell.restore_ports(cell.ports | {"gateway": port})
            try:
                wiring = Wiring(host=address.EVERYWHERE) if lan else DIRECT
                Startup(cell, display, mode=mode, wiring=wiring).run()
            except BaseException:
                ignore_interrupts()
                display.print("Stopping the processes that were started.")
                Supervisor(cell).shut_down(STOP_STAGES)
                raise
            save_shell_settings(cell)
        if mode == DEMO and not empty:
            first_cases.request(cell)
    # Under systemd the command must keep running, or the unit could neither restart nor stop the cell.
    if was_running and not systemd.is_service():
        _show_summary(cell, display, lan=False)
        _fill_demo(cell, display, empty=empty)
        apply_prometheus_choice(cell, display, wanted=prometheus)
        _finish(cell, display)
        return
    try:
        _show_summary(cell, display, lan=lan)
        _fill_demo(cell, display, empty=empty)
        # After the samples: their weeks of cases would be one spike that dwarfs every curve.
        apply_prometheus_choice(cell, display, wanted=prometheus)
        _finish(cell, display)
        if not detach:
            _wait_until_stopped(cell, display)
    except KeyboardInterrupt:
        ignore_interrupts()
        with cell.locked("cell"):
            _stop_cell(cell, display)


@click.command()
@cell_option
def down(folder: Path) -> None:
    """Stop the cell, including processes that survived a crash."""
    display = Display()
    try:
        cell = require_cell(folder)
    except SharedFolderError:
        with display.stage("Stopping this host, whose shared folder is missing"):
            end_processes(folder.resolve())
        return
    with cell.locked("cell"):
        _stop_cell(cell, display)


def _join_running_cell(cell: Cell, display: Display, port: int | None) -> None:
    """Say that the cell runs, and record it if the service now takes it over. Raises: OperatorError."""
    display.print("The cell is already running.")
    if port not in {None, cell.ports["gateway"]}:
        raise OperatorError("To change its port, stop it first with ./qiaotou down.")
    if systemd.is_service():
        systemd.record_start(cell)
        display.warning("The service guards it from now on. A restart puts it into the service's sandbox.")


def _finish(cell: Cell, display: Display) -> None:
    """Install the optional packages, and end with a notice if the cell is a trial copy."""
    install_optional_packages(display)
    if cell.is_trial:
        trial.show_notice(cell, display)


def _fill_demo(cell: Cell, display: Display, *, empty: bool) -> None:
    """Load the requested sample data, and then start the departments' automatic replies."""
    first_cases.load(cell, display)
    if cell.mode == DEMO and not empty:
        auto_replies.start(cell)
    first_cases.load_present(cell, display)


def _choose_mode(cell: Cell, option: str | None, *, lan: bool) -> str:
    """Return the mode to start in. Raises: OperatorError."""
    mode = resolve_mode(cell, read_requested_mode(option))
    if mode != PRODUCTION:
        return mode
    if cell.known_mode is None:
        refuse_missing_production(cell.folder)
        raise OperatorError(
            f"{cell.folder} is not prepared for production yet. ./qiaotou init creates its first "
            "administrator and its keys."
        )
    if lan:
        raise OperatorError(
            "--lan would send the passwords of a production cell without TLS. Put a proxy with TLS in front "
            "of it instead, as docs/operator/deployment.md describes."
        )
    return mode


def _show_summary(cell: Cell, display: Display, *, lan: bool) -> None:
    found = list_components(cell)
    address.show(cell, display, lan=lan)
    display.print()
    display.print_components(found)
    display.print()
    if cell.mode != PRODUCTION:
        display.print_logins()
        display.print()
    _show_next_steps(cell, display, found)
    if get_target_file(cell).exists():
        try:
            target.load_as_writer(cell)
        except OperatorError as error:
            display.warning(str(error))


def _show_next_steps(cell: Cell, display: Display, found: list[Component]) -> None:
    api = get_api_url(cell)
    this_cell = format_cell_option(cell.folder)
    failing = [each.name for each in found if each.state != OK]
    if failing:
        display.error(f"Not healthy: {', '.join(failing)}. Run ./qiaotou doctor{this_cell} for details.")
    display.print(f"API        {api}/api/v1     browse it at {api}/public/api")
    display.print(f"Logs       {cell.logs}")
    if cell.is_trial:
        port = cell.ports["gateway"]
        display.print(f"Next       open {api}; from your desk, first: ssh -L {port}:127.0.0.1:{port} SERVER")
    elif cell.mode == PRODUCTION:
        display.print("Next       a proxy with TLS: docs/operator/deployment.md")
    else:
        tour = ' and press "Take the tour" 开始导览' if cell.mode == DEMO else ""
        display.print(f"Next       open {api}{tour}")
        display.print("           for programmers: the tour with curl in docs/integrator/tour.md, or")
        display.print(f"           {format_load_command(cell, 'CGJ')} && .venv/bin/qiaotou-department listen")
    display.print(f"           ./qiaotou status | doctor | parked list | down{this_cell}")


def _wait_until_stopped(cell: Cell, display: Display) -> None:
    display.print("\nPress Ctrl-C to stop the cell.")
    while Supervisor(cell).is_running():
        threading.Event().wait(2)
    # `down` holds the lock until it has deleted the file.
    with cell.locked("cell"):
        if (cell.run / "supervisor.pid").exists() and not Supervisor(cell).is_running():
            # systemd starts the cell again only after a failure.
            raise OperatorError(f"The cell's supervisor has died. Run: {format_restart_command(cell.folder)}")
    display.print("The cell was stopped by another command.")


def _stop_cell(cell: Cell, display: Display) -> None:
    supervisor = Supervisor(cell)
    was_running = supervisor.is_running()
    with display.stage("Stopping the cell"):
        left = supervisor.shut_down(STOP_STAGES)
    if left and not was_running:
        display.warning(f"Ended {len(left)} processes that had survived a crash.")
    elif not was_running:
        display.print(f"The cell in {cell.folder} was not running.")
