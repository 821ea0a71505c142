"""`qiaotou-department`: a department's work from a terminal."""

import json
import logging
import os
from collections.abc import Callable
from datetime import datetime
from typing import Any
from uuid import UUID

import click

from qiaotou_department import steps
from qiaotou_department.department import Department
from qiaotou_department.forwarding import Forwarder
from qiaotou_department.listening import AutoResult, Listener
from qiaotou_department.results import Contact
from qiaotou_department.settings import Settings
from qiaotou_department.stopping import stopped_by_signals
from qiaotou_department.terminal import Group, Terminal, files, output, step, work
from qiaotou_department.texts import say
from qiaotou_department.webhook import Webhook

SUSPENSION_REASONS = ("season", "court", "hearing", "budget", "third_party")


@click.group(cls=Group)
@click.version_option(package_name="qiaotou-department")
def main() -> None:
    """Receive orders from a Qiaotou system and answer them.

    Reads QIAOTOU_DEPARTMENT, QIAOTOU_AMQP_URI, QIAOTOU_API and QIAOTOU_TOKEN.
    """
    logging.basicConfig(level=logging.WARNING, format="%(levelname)s %(name)s: %(message)s")


@main.command()
@click.option("--auto", is_flag=True, help="Sign and complete every order, for demonstrations.")
@click.option("--text", help="The text of the results of --auto.")
@click.option("--count", type=click.IntRange(min=1), help="End after this many orders, changes and answers.")
@click.option("--reconcile", is_flag=True, help="First ask for every open order again.")
@files
@output
def listen(
    *,
    auto: bool,
    text: str | None,
    count: int | None,
    reconcile: bool,
    photos: tuple[str, ...],
    papers: tuple[str, ...],
    contact_channel: str,
    lang: str,
    as_json: bool,
) -> None:
    """Print orders, decisions about them, and answers as they arrive."""
    terminal = Terminal(lang=lang, as_json=as_json)
    department = Department.from_env()
    result = AutoResult(text=text or say(lang, "done"), photos=photos, papers=papers, channel=contact_channel)
    listener = Listener(department, terminal.report, result=result if auto else None, count=count)
    department.on_order(listener.order)
    department.on_change(listener.change)
    department.on_answer(listener.answer)
    department.on_restored(listener.restored)
    terminal.report("listening", department=department.settings.department)
    department.run(reconcile=reconcile)


@main.command()
@click.argument("url")
@click.option("--private", is_flag=True, help="The address may lead into a private network.")
@output
def forward(*, url: str, private: bool, lang: str, as_json: bool) -> None:
    """Send every message of the queue to a program by HTTP, signed.

    Reads the secret from QIAOTOU_WEBHOOK_SECRET: whsec_ and 24 to 64 random bytes in base64.
    """
    webhook = Webhook(url=url, secret=os.environ.get("QIAOTOU_WEBHOOK_SECRET", ""), private=private)
    settings = Settings.from_env()
    forwarder = Forwarder(settings, webhook)
    Terminal(lang=lang, as_json=as_json).report("forwarding", department=settings.department)
    with stopped_by_signals(forwarder.stop):
        forwarder.run()


@main.command()
@step
def sign(*, order_id: UUID, timeout_s: float, lang: str, as_json: bool) -> None:
    """签收: accept an order."""
    outcome = steps.sign(Department.from_env(), order_id, timeout_s=timeout_s)
    Terminal(lang=lang, as_json=as_json).outcome("signed", outcome)


@main.command("return")
@click.option("--reason", required=True, help="Why it belongs to another department (1 to 5,000 characters).")
@click.option("--legal-basis", required=True, help="职责依据: the rule that says so.")
@click.option("--suggested", help="Code of the department that should have it.")
@step
def return_(
    *,
    order_id: UUID,
    reason: str,
    legal_basis: str,
    suggested: str | None,
    timeout_s: float,
    lang: str,
    as_json: bool,
) -> None:
    """退回: return an offered or signed order."""
    outcome = steps.return_(
        Department.from_env(),
        order_id,
        reason=reason,
        legal_basis=legal_basis,
        suggested=suggested,
        timeout_s=timeout_s,
    )
    Terminal(lang=lang, as_json=as_json).outcome("returned", outcome)


@main.command()
@click.option("--days", required=True, type=click.IntRange(min=1), help="In days of the limit's own kind.")
@click.option("--reason", required=True, help="Why (1 to 5,000 characters).")
@click.option("--attempt", default=1, help="2, 3 … to repeat the same request.")
@step
def extend(
    *, order_id: UUID, days: int, reason: str, attempt: int, timeout_s: float, lang: str, as_json: bool
) -> None:
    """申请延期: ask for more time; the dispatcher decides."""
    outcome = steps.ask_extension(
        Department.from_env(), order_id, days=days, reason=reason, attempt=attempt, timeout_s=timeout_s
    )
    Terminal(lang=lang, as_json=as_json).outcome("extension_asked", outcome)


@main.command()
@click.option(
    "--reason", required=True, type=click.Choice(SUSPENSION_REASONS), help="One of the permitted reasons."
)
@click.option(
    "--until", required=True, type=click.DateTime(["%Y-%m-%d"]), help="Review date, e.g. 2012-07-01."
)
@click.option("--text", help="Details (1 to 5,000 characters).")
@click.option("--attempt", default=1, help="2, 3 … to repeat the same request.")
@step
def suspend(
    *,
    order_id: UUID,
    reason: str,
    until: datetime,
    text: str | None,
    attempt: int,
    timeout_s: float,
    lang: str,
    as_json: bool,
) -> None:
    """申请挂起: ask to suspend the order; the dispatcher decides."""
    outcome = steps.ask_suspension(
        Department.from_env(),
        order_id,
        reason=reason,
        until=until.date(),
        text=text,
        attempt=attempt,
        timeout_s=timeout_s,
    )
    Terminal(lang=lang, as_json=as_json).outcome("suspension_asked", outcome)


@main.command("complete-part")
@work
@step
def complete_part(**given: Any) -> None:
    """协办办结: hand in a result and complete a co-handler's part."""
    _run_completion_step(steps.complete_part, "part_completed", **given)


@main.command()
@work
@step
def complete(**given: Any) -> None:
    """办结: hand in the result and complete an order."""
    _run_completion_step(steps.complete, "completed", **given)


def _run_completion_step(
    take: Callable[..., steps.Outcome],
    event: str,
    *,
    order_id: UUID,
    text: str,
    contact_note: str,
    timeout_s: float,
    photos: tuple[str, ...],
    papers: tuple[str, ...],
    contact_channel: str,
    lang: str,
    as_json: bool,
) -> None:
    outcome = take(
        Department.from_env(),
        order_id,
        text=text,
        photos=photos,
        papers=papers,
        contact=Contact(channel=contact_channel, note=contact_note),
        timeout_s=timeout_s,
    )
    Terminal(lang=lang, as_json=as_json).outcome(event, outcome)


@main.command()
@output
def reconcile(*, lang: str, as_json: bool) -> None:
    """对账: have all open orders sent again to the running subscriber."""
    Department.from_env().reconcile()
    Terminal(lang=lang, as_json=as_json).report("reconciling")


@main.command()
@click.argument("category")
@output
def sandbox(*, category: str, lang: str, as_json: bool) -> None:
    """演练工单: create a test order, e.g. of category 0202, as the sandbox department."""
    order = Department.from_env().api.make_sandbox_order(category)
    Terminal(lang=lang, as_json=as_json).report("made", **order)


@main.command()
@click.option("--state", help="Only orders in this state, e.g. offered.")
@output
def orders(*, state: str | None, lang: str, as_json: bool) -> None:
    """List the department's orders, newest first."""
    terminal = Terminal(lang=lang, as_json=as_json)
    for order in Department.from_env().api.orders(state=state):
        terminal.report("order", **order)


@main.command()
@click.argument("order_id", type=click.UUID)
def show(*, order_id: UUID) -> None:
    """Show one order with all its fields."""
    order = Department.from_env().api.order(order_id)
    click.echo(json.dumps(order, indent=2, ensure_ascii=False))
