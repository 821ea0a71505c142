"""The bundle of a large secret vote, made by the service's own functions."""

from datetime import UTC, date, datetime
from random import Random
from uuid import UUID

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

OPTIONS = ("yes", "no", "abstain")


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
