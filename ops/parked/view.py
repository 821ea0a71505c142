"""Prints parked messages, dead letters, and the record of settled ones."""

from datetime import datetime

from rich.markup import escape

from ops.parked.message import DEAD, MessageGroup, Parked, format_duration, group_by_aggregate
from ops.parked.settlements import Settlement
from ops.runtime.display import Display


def show_list(display: Display, found: list[Parked], *, now: datetime) -> None:
    """Print a summary, then the message that blocks each aggregate."""
    display.print(_format_heading([each for each in found if each.is_open], now))
    for line in group_by_aggregate(found):
        display.print()
        for text in _format_group(line, now):
            display.print(text)


def show_history(display: Display, found: list[Settlement]) -> None:
    """Print the log of replayed and skipped messages, oldest first, and whether the log is intact."""
    columns = ("when", "who", "what", "message", "because")
    display.table(f"Settled · 已处置 · {len(found)}", columns, [_format_settlement(each) for each in found])
    changed = [each for each in found if not each.stands]
    if changed:
        display.error(
            f"The record was changed, at {changed[0].settled_at:%Y-%m-%d %H:%M:%S} in "
            f"{changed[0].service} or earlier."
        )
    for service in dict.fromkeys(each.service for each in found if not changed):
        *_, last = (each for each in found if each.service == service)
        display.print(f"[green]✓[/green] {service:<10} intact up to [dim]{last.hash.hex()}[/dim]")


def _format_heading(found: list[Parked], now: datetime) -> str:
    if not found:
        return "[green]✓[/green] Nothing is parked and there are no dead letters · 无搁置消息，无死信"
    dead = sum(each.state == DEAD for each in found)
    held = [line for line in group_by_aggregate(found) if line.first.holds]
    text = f"[bold]搁置 · {len(found) - dead} parked    死信 · {dead} dead letters[/bold]"
    if held:
        longest = max(now - line.first.parked_at for line in held)
        text += f"\n停滞 · {len(held)} blocked, up to {format_duration(longest)}"
    return text


def _format_group(group: MessageGroup, now: datetime) -> list[str]:
    each = group.first
    age = format_duration(now - each.parked_at)
    open_sign = "[red]●[/red]" if each.holds else "[yellow]●[/yellow]"
    sign = open_sign if each.is_open else "[green]✓[/green]"
    number = f" #{each.sequence}" if each.sequence else ""
    about = f"{each.type or 'unreadable message'}{number}"
    of = f" of {each.aggregate}" if each.aggregate else ""
    if sender := each.headers.get("user-id"):
        of += f" from {sender}"
    lines = [
        f"{sign} [bold]{escape(each.key)}[/bold]  [dim]{age} ago[/dim]",
        f"  {escape(about)}{escape(of)}",
        f"  {escape(each.reason)}",
        f"  {_format_waiting(group, now)}",
        f"  [cyan]→[/cyan] {escape(_format_advice(each))}",
    ]
    return lines if each.is_open else [*lines[:3], lines[-1]]


def _format_waiting(group: MessageGroup, now: datetime) -> str:
    each = group.first
    if not each.holds:
        return "[dim]blocks nothing[/dim]"
    if not group.behind or group.since is None:
        return "blocks its aggregate; nothing is waiting yet"
    return f"[bold]{group.behind}[/bold] waiting for it, since {format_duration(now - group.since)}"


def _format_advice(each: Parked) -> str:
    if not each.is_open:
        return f"{each.state} by {each.settled_by}"
    if each.remedy:
        return f"do not replay: {each.remedy}"
    if each.state == DEAD:
        return "Fix it with the department, then replay. Or skip it."
    return "Fix the cause, then replay. If you skip it, this service will never process it."


def _format_settlement(each: Settlement) -> tuple[str, ...]:
    what = each.action if each.stands else f"{each.action} (changed)"
    when = each.settled_at.astimezone().strftime("%m-%d %H:%M:%S")
    about = f"{each.key}\n{each.type or '?'}\n{each.reason}"
    return (when, each.settled_by, what, escape(about), escape(each.because))
