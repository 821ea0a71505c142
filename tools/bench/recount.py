"""`python -m tools.bench.recount`: measures the time and memory that verifying a large secret vote takes.

The service's own functions create the bundle; the verifier runs as a separate process that reads the file.
"""

import os
import subprocess
import sys
import tempfile
import time
from datetime import UTC, date, datetime
from pathlib import Path
from random import Random
from typing import NamedTuple
from uuid import UUID

import click
from rich.console import Console

from chassis.crypto.signing import SigningKey
from contracts import roll as rolls
from contracts.governance.views.rules import Counts
from contracts.governance.views.votes import BallotMode
from contracts.registry.events import RollEntry
from contracts.vocabulary import RollKind
from services.governance.rule.deciding import decide
from services.governance.rule.rules import get_rule
from services.governance.vote.ballot import Ballot
from services.governance.vote.bundle.format import (
    BundleContent,
    Question,
    Roll,
    build_bundle,
    compute_root,
    encode,
)
from services.governance.vote.tally import tally

BALLOTS, GOAL_S = 200_000, 15.0
OPTIONS = ("yes", "no", "abstain")
VERIFY = Path(sys.executable).with_name("qiaotou-verify")


class Usage(NamedTuple):
    """The wall time, CPU time, peak memory and exit status of a process."""

    seconds: float
    cpu_s: float
    memory_mb: int
    status: int


@click.command()
@click.option("--ballots", default=BALLOTS, show_default=True, help="How many ballots were cast.")
def main(ballots: int) -> None:
    """Verify a secret vote in which four of five entitlements were used."""
    console = Console(highlight=False)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "bundle.json"
        with console.status(f"creating a bundle of {ballots} ballots"):
            path.write_bytes(make_bundle(ballots))
        size_mb = path.stat().st_size / 1e6
        with console.status("verifying it"):
            spent = verify(path)
    console.print(
        f"{ballots} ballots, {size_mb:.0f} MB: [bold]{spent.seconds:.1f} s[/bold] (goal: {GOAL_S:.0f}), "
        f"{spent.cpu_s:.1f} s of CPU, {spent.memory_mb} MB"
    )
    sys.exit(spent.status)


def verify(path: Path) -> Usage:
    """Run the verifier on a bundle."""
    begun = time.monotonic()
    child = subprocess.Popen([VERIFY, "vote", path], stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(child.pid, 0)
    seconds = time.monotonic() - begun
    child.returncode = os.waitstatus_to_exitcode(status)
    cpu_s = usage.ru_utime + usage.ru_stime
    return Usage(seconds, cpu_s, usage.ru_maxrss // 1024, child.returncode)


def make_bundle(ballots: int) -> bytes:
    """Return a signed bundle with this number of secret ballots."""
    random = Random(1)
    roll = _draw_roll(ballots * 5 // 4, random)
    cast = tuple(
        Ballot(id=_draw_uuid(random), choice=(random.choice(OPTIONS),), nonce=random.randbytes(32).hex())
        for _ in range(ballots)
    )
    counted, rule = tally(cast, OPTIONS), get_rule("CN-2026.residents")
    counts = Counts(n=roll.count, p=counted.all.heads, y=counted.options["yes"].heads)
    closed = BundleContent(
        id=_draw_uuid(random),
        place="c01",
        mode=BallotMode.SECRET,
        question=Question(title="公交候车亭", text="是否同意?"),
        options=OPTIONS,
        seats=1,
        candidates=(),
        opened_at=datetime(2026, 3, 12, 0, 30, tzinfo=UTC),
        closed_at=datetime(2026, 3, 14, 10, 0, tzinfo=UTC),
        rule=rule,
        roll=roll,
        ballots=cast,
        participated=ballots,
        quarantined=0,
        tally=counted,
        counts=counts,
        outcome=decide(rule, counts),
    )
    key = SigningKey(random.randbytes(32).hex(), district="140303")
    return encode(build_bundle(closed, district=key.district, key=key.public, sign=key.sign))


def _draw_roll(count: int, random: Random) -> Roll:
    entries = [
        RollEntry(entitlement_id=_draw_uuid(random), electors=(_draw_uuid(random),)) for _ in range(count)
    ]
    leaves = tuple(rolls.encode_leaves(entries))
    return Roll(
        kind=RollKind.HOUSEHOLDS,
        as_of=date(2026, 2, 28),
        count=count,
        area_hundredths_m2=0,
        root=compute_root(leaves),
        leaves=leaves,
    )


def _draw_uuid(random: Random) -> UUID:
    return UUID(bytes=random.randbytes(16), version=4)


if __name__ == "__main__":
    main(prog_name="python -m tools.bench.recount")
