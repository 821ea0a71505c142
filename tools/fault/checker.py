"""Checks a fault run: compares what its clients recorded with the final state in the public API.

It imports nothing of the system that it checks, so that it cannot share a mistake with it.
docs/developer/faults.md defines what counts as lost, doubled, disordered, a false 201 or a false refusal.
"""

import sys
from collections.abc import Iterator
from pathlib import Path

import click
import msgspec
from rich.console import Console
from rich.progress import Progress

from tools.fault.checks import lifecycle, reports, seals, steps
from tools.fault.checks import received_messages as messages_check
from tools.fault.checks.recorded_run import RecordedRun
from tools.fault.checks.violations import Kind, Violation, ViolationCount, count_by_kind
from tools.fault.final_state import FinalState, load, save
from tools.fault.history import read_entries, read_received_messages, read_restores
from tools.fault.reading import OnProgress, read


class Verdict(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a check: the accepted reports, the violations of each kind, and `notes`.

    `notes` are informational counts, e.g. how many operations with an unknown outcome were carried out.
    """

    accepted: int
    lost: ViolationCount
    doubled: ViolationCount
    disordered: ViolationCount
    false_201: ViolationCount
    false_refusals: ViolationCount
    notes: dict[str, int]

    @property
    def counts(self) -> dict[str, int]:
        """The number of violations of each kind."""
        return {kind.value: getattr(self, kind.value).count for kind in Kind}

    @property
    def clean(self) -> bool:
        """Whether there is no violation."""
        return not any(self.counts.values())


def check(folder: Path, state: FinalState) -> Verdict:
    """Compare the histories in a run's folder with its final state."""
    run = RecordedRun(
        tuple(read_entries(folder)),
        tuple(read_received_messages(folder)),
        state,
        tuple(read_restores(folder)),
    )
    counts = count_by_kind(_find_violations(run))
    return Verdict(
        accepted=sum(op.accepted for op in run.reports.values()),
        lost=counts[Kind.LOST],
        doubled=counts[Kind.DOUBLED],
        disordered=counts[Kind.DISORDERED],
        false_201=counts[Kind.FALSE_201],
        false_refusals=counts[Kind.FALSE_REFUSAL],
        notes=_count_notes(run),
    )


def read_and_check(
    folder: Path, api: str, token: str, *, on_progress: OnProgress = lambda _done, _total: None
) -> Verdict:
    """Read the final state as a dispatcher, save it beside the histories, and check the run.

    `api` is the gateway's address, e.g. `http://127.0.0.1:8080`. Raises: UnreadableError.
    """
    named = dict.fromkeys(each.case_id for each in read_entries(folder) if each.case_id)
    state = read(api, token, named=named, on_progress=on_progress)
    save(folder, state)
    return check(folder, state)


def _find_violations(run: RecordedRun) -> Iterator[Violation]:
    for module in (reports, lifecycle, steps, messages_check, seals):
        yield from module.check(run)


def _count_notes(run: RecordedRun) -> dict[str, int]:
    """Return the counts that the verdict gives for information; none of them is a violation."""
    unknown = [op for op in run.reports.values() if not op.accepted and not op.refused]
    carried_out = sum(op.name in run.cases_of for op in unknown)
    return {
        "reports": len(run.reports),
        "refused": sum(op.refused for op in run.reports.values()),
        "unknown_done": carried_out,
        "unknown_not_done": len(unknown) - carried_out,
        "cases": len(run.state.cases),
        "cases_of_others": len(run.state.cases) - len(run.op_of),
        "numbers_left_out": reports.count_missing_numbers(run),
        "steps_nobody_asked_for": steps.count_unrequested(run),
        "steps_of_no_case": steps.count_without_case(run),
        "heard_again": len(run.received) - len({(each.department, each.event_id) for each in run.received}),
        "answers_before_a_restore": sum(map(run.may_be_lost, run.entries)),
        "seals_not_in_the_log_yet": seals.count_unlogged(run),
    }


@click.command()
@click.argument("folder", type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.option("--api", help="Read the final state from this address first; otherwise the saved one is used.")
@click.option(
    "--token-file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="File with a dispatcher's token.",
)
def main(folder: Path, api: str | None, token_file: Path | None) -> None:
    """Check the run whose histories are in FOLDER; the last line is the verdict as JSON."""
    console = Console(stderr=True)
    if api is None:
        verdict = check(folder, load(folder))
    else:
        token = token_file.read_text().strip() if token_file else ""
        with Progress(console=console) as progress:
            task = progress.add_task("reading")
            verdict = read_and_check(
                folder,
                api,
                token,
                on_progress=lambda done, total: progress.update(task, completed=done, total=total),
            )
    for kind in Kind:
        for example in getattr(verdict, kind.value).examples:
            console.print(f"{kind.value}: {example}")
    sys.stdout.write(msgspec.json.encode(verdict).decode() + "\n")
    sys.exit(0 if verdict.clean and verdict.accepted else 1)


if __name__ == "__main__":
    main()
