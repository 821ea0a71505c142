"""A vote from its opening to its end, with what is written on its papers, for tests on the pure functions."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
from hypothesis.stateful import RuleBasedStateMachine

from chassis.refusal import Refusal
from contracts.governance.commands import votes as asks
from contracts.governance.commands.paper import CorrectHandIn, EnterSlip, ResolveSlip
from contracts.governance.views.paper import SlipStage
from contracts.governance.views.votes import About, BallotMode
from services.governance.vote import counting, paper, results
from services.governance.vote.ballot import Ballot
from services.governance.vote.casting import Channel, Participation
from services.governance.vote.lifecycle import Step
from services.governance.vote.paper import Slip
from services.governance.vote.results import Objection
from services.governance.vote.stepping import StepOutcome, take_timed_step
from services.governance.vote.vote import ObjectionStatus, Vote
from tests.unit.governance.a_vote import COMMITTEE, VOTE, a_roll, a_vote, elector, entitlement, entries
from tests.unit.governance.builders import NOW, somebody

CLERKS = tuple(somebody(name, "clerk", community="c01") for name in ("wang", "li", "zhao"))
ROLL, ELECTORATE = a_roll(12), entries(12)
SCAN = "ab" * 32
OTHER = {"yes": "no", "no": "yes"}
# Refusals whose published titles or times say what to do.
TELLING = {
    "another_clerk",
    "envelopes_opened",
    "objection_upheld",
    "objections_open",
    "slips_missing",
    "too_early",
    "too_late",
    "vote_not_open",
}


class Envelope(msgspec.Struct):
    """Whose it is, for whom a clerk has registered it, and what its slip says."""

    whose: int
    registered: int
    choice: str


class ACount(RuleBasedStateMachine):
    """`noticed` are the envelopes whose slip an upheld objection has named."""

    def __init__(self) -> None:
        super().__init__()
        self.now = NOW
        self.vote: Vote = a_vote()
        self.online: dict[int, Ballot] = {}
        self.envelopes: list[Envelope] = []
        self.slips: dict[UUID, Slip] = {}
        self.objections: dict[UUID, Objection] = {}
        self.about: dict[UUID, Envelope] = {}
        self.noticed: list[Envelope] = []

    def done(self, decide: Callable[[], Any]) -> Any:
        """Return what was decided, None if it was refused with a way on."""
        self.refusal = None
        try:
            return decide()
        except Refusal as refusal:
            self.refusal = refusal
        named = self.refusal.fields.get("possible") or self.refusal.detail
        assert named or self.refusal.code in TELLING, self.refusal
        return None

    def take(self, step: Step) -> None:
        moved = self.done(lambda: STEPS[step](self))
        if moved is not None:
            self.vote = moved.vote

    def pass_time(self, until: datetime) -> None:
        self.now = until
        step = take_timed_step(self.vote, quorum_met=True, now=self.now)
        if step is not None:
            self.vote = step.vote

    def used(self, number: int) -> Participation | None:
        if any(each.registered == number for each in self.envelopes):
            return Participation(VOTE, entitlement(number), Channel.PAPER)
        return Participation(VOTE, entitlement(number), Channel.ONLINE) if number in self.online else None

    def put_right(self, wrong: Envelope, *, back: bool) -> None:
        command = CorrectHandIn(
            command_id=uuid4(),
            vote_id=VOTE,
            entitlement_id=entitlement(wrong.registered),
            instead=None if back else entitlement(wrong.whose),
            reason="登记有误",
        )
        given = {
            "used": self.used(wrong.registered),
            "instead": ELECTORATE[wrong.whose],
            "instead_used": self.used(wrong.whose),
            "opened": bool(self.slips),
        }
        self.done(lambda: paper.correct_hand_in(self.vote, command, CLERKS[0], **given))
        if self.refusal is None:
            # What was entered of an open vote's slip was entered for somebody else.
            if self.vote.mode is BallotMode.OPEN:
                self.slips.pop(self.slip_id(wrong), None)
            if back:
                self.envelopes.remove(wrong)
            else:
                wrong.registered = wrong.whose

    def read(self, envelope: Envelope, clerk: int, *, misread: bool = False) -> None:
        """Whoever reads a slip that an objection has named looks closely, except for the first clerk."""
        closely = clerk > 0 and envelope in self.noticed
        choice = envelope.choice if closely or not misread else OTHER[envelope.choice]
        slip, named = self.slips.get(self.slip_id(envelope)), self.named(envelope)
        disputed = slip is not None and slip.stage is SlipStage.DISPUTED
        message = ResolveSlip if disputed else EnterSlip
        asked = message(command_id=uuid4(), vote_id=VOTE, choice=(choice,), scan_sha256=SCAN, **named)
        if disputed:
            read = self.done(lambda: paper.resolve(self.vote, slip, asked, CLERKS[clerk]))
        else:
            more = {"handed_in": len(self.envelopes), "used": self.used(envelope.registered)}
            read = self.done(lambda: paper.enter(self.vote, slip, asked, CLERKS[clerk], **more))
        if read is not None:
            self.slips[read.id] = read

    def named(self, envelope: Envelope) -> dict[str, Any]:
        if self.vote.mode is BallotMode.OPEN:
            return {"entitlement_id": entitlement(envelope.registered)}
        return {"number": 1 + self.envelopes.index(envelope)}

    def slip_id(self, envelope: Envelope) -> UUID:
        named = self.named(envelope)
        return paper.derive_slip_id(
            EnterSlip(command_id=VOTE, vote_id=VOTE, choice=(), scan_sha256=SCAN, **named)
        )

    def misread(self, envelope: Envelope) -> bool:
        slip = self.slips.get(self.slip_id(envelope))
        return slip is not None and slip.settled and slip.counted.choice != (envelope.choice,)

    def read_everything(self) -> None:
        for envelope in self.envelopes:
            for clerk in (1, 2, 0):
                self.read(envelope, clerk)

    def settled(self) -> list[Slip]:
        return [each for each in self.slips.values() if each.settled and each.reading == self.vote.readings]

    def ballots(self) -> list[Ballot]:
        read = [Ballot(id=each.id, choice=each.counted.choice, nonce="") for each in self.settled()]
        return [*self.online.values(), *read]

    def finish_count(self) -> StepOutcome:
        given = {"quarantined": 0, "now": self.now}
        moved = counting.finish_count(self.vote, ROLL, COMMITTEE, self.ballots(), **given)
        paper.refuse_unfinished(handed_in=len(self.envelopes), settled=len(self.settled()))
        return moved

    def object_to(self, envelope: Envelope) -> None:
        command = asks.ObjectToVote(
            command_id=uuid4(), vote_id=VOTE, objection_id=uuid4(), text="这张票看错了"
        )
        given = {"elector": True, "now": self.now}
        made = self.done(lambda: results.object_to(self.vote, ROLL, command, elector(0), **given))
        if made is not None:
            self.vote, self.objections[made[1].id] = made[0].vote, made[1]
            self.about[made[1].id] = envelope

    def answer(self, *, upheld: bool) -> None:
        for objection in [each for each in self.objections.values() if each.upheld is None]:
            command = asks.AnswerObjection(
                command_id=uuid4(), vote_id=VOTE, objection_id=objection.id, upheld=upheld, reason="已核对"
            )
            step, answered = results.answer_objection(self.vote, objection, command, COMMITTEE, now=self.now)
            self.vote, self.objections[objection.id] = step.vote, answered
            if upheld and objection.id in self.about:
                self.noticed.append(self.about[objection.id])
        self.now += timedelta(minutes=1)

    def objected(self, about: About) -> ObjectionStatus:
        found = [each for each in self.objections.values() if each.about is about]
        upheld = [each.answered_at for each in found if each.upheld]
        return ObjectionStatus(sum(each.upheld is None for each in found), max(upheld, default=None))


def certified(one: ACount) -> StepOutcome:
    command = asks.CertifyVote(command_id=uuid4(), vote_id=VOTE)
    objected = {"objections": one.objected(About.RESULT), "to_roll": one.objected(About.ROLL)}
    return results.certify(one.vote, command, COMMITTEE, **objected, now=one.now)


def recounted(one: ACount) -> StepOutcome:
    papers = len(one.settled())
    return counting.recount(one.vote, ROLL, COMMITTEE, one.ballots(), papers=papers, now=one.now)


STEPS: dict[Step, Callable[[ACount], StepOutcome]] = {
    Step.BEGIN_COUNT: lambda one: counting.begin_count(one.vote, COMMITTEE, now=one.now),
    Step.FINISH_COUNT: ACount.finish_count,
    Step.PUBLISH_RESULT: lambda one: results.publish_result(one.vote, COMMITTEE, now=one.now),
    Step.RECOUNT: recounted,
    Step.CERTIFY: certified,
}
