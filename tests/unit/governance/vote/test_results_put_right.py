"""Papers, counts and objections go wrong at random: what somebody has noticed is never certified."""

from datetime import datetime, timedelta
from uuid import uuid4

from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, precondition, rule

from chassis.refusal import IllegalTransition, Refusal
from contracts.governance.commands import votes as asks
from contracts.governance.commands.paper import HandInPaper
from contracts.governance.views.paper import PaperChannel
from contracts.governance.views.votes import About, BallotMode
from services.governance.errors import ObjectionsOpen, TooEarly
from services.governance.vote import paper, results
from services.governance.vote.ballot import Ballot
from services.governance.vote.errors import ObjectionUpheld, SlipsMissing
from services.governance.vote.lifecycle import FINAL, State, Step
from services.governance.vote.results import Objection
from services.governance.vote.vote import ObjectionStatus
from tests.support.examples import examples
from tests.unit.governance.a_count import CLERKS, ELECTORATE, ACount, Envelope
from tests.unit.governance.a_vote import DAY, VOTE, a_vote, entitlement
from tests.unit.governance.builders import DISPATCHER, NOW

HOUSEHOLDS, CHOICES = st.integers(0, 11), st.sampled_from(["yes", "no"])
ONWARD = (Step.PUBLISH_RESULT, Step.FINISH_COUNT, Step.BEGIN_COUNT)


class Count(ACount):
    """Everybody makes mistakes, and whoever is refused is told what to do."""

    @initialize(
        mode=st.sampled_from(BallotMode),
        online=st.lists(CHOICES, min_size=6, max_size=8),
        papers=st.lists(CHOICES, min_size=1, max_size=2),
        roll_disputed=st.sampled_from([False, False, False, True]),
    )
    def begin(self, *, mode: BallotMode, online: list[str], papers: list[str], roll_disputed: bool) -> None:
        self.vote = a_vote(mode=mode)
        self.online = {
            number: Ballot(id=uuid4(), choice=(choice,), nonce="") for number, choice in enumerate(online)
        }
        self.envelopes = [Envelope(11 - number, 11 - number, choice) for number, choice in enumerate(papers)]
        if roll_disputed:
            self.objections[VOTE] = Objection(
                id=VOTE, vote_id=VOTE, about=About.ROLL, text="漏了302室", raised_at=NOW - DAY, raised_by=VOTE
            )

    @rule(whose=HOUSEHOLDS, registered=HOUSEHOLDS, choice=CHOICES, mistaken=st.booleans())
    def hand_in(self, *, whose: int, registered: int, choice: str, mistaken: bool) -> None:
        number = registered if mistaken else whose
        command = HandInPaper(
            command_id=uuid4(),
            vote_id=VOTE,
            entitlement_id=entitlement(number),
            channel=PaperChannel.PAPER,
        )
        entry, used = ELECTORATE[number], self.used(number)
        if self.done(lambda: paper.hand_in(self.vote, entry, command, CLERKS[0], used=used, now=self.now)):
            self.envelopes.append(Envelope(whose, number, choice))

    @rule(data=st.data(), back=st.booleans())
    @precondition(lambda self: self.envelopes)
    def correct_hand_in(self, *, data: st.DataObject, back: bool) -> None:
        self.put_right(data.draw(st.sampled_from(self.envelopes)), back=back)

    @rule(data=st.data(), clerk=st.integers(0, 2), misread=st.booleans())
    @precondition(lambda self: self.envelopes)
    def read_a_slip(self, *, data: st.DataObject, clerk: int, misread: bool) -> None:
        self.read(data.draw(st.sampled_from(self.envelopes)), clerk, misread=misread)

    @rule(misread=st.booleans())
    def onward(self, *, misread: bool) -> None:
        """Go where a vote usually goes: few random steps would ever get as far as a published result."""
        if self.vote.state is State.OPEN:
            self.pass_time(self.vote.closes_at)
        self.take(Step.BEGIN_COUNT)
        for number, envelope in enumerate(self.envelopes):
            for clerk in (0, 1, 2):
                self.read(envelope, clerk, misread=misread and number == 0)
        self.take(Step.FINISH_COUNT)
        self.take(Step.PUBLISH_RESULT)

    @rule(step=st.sampled_from([*ONWARD, Step.RECOUNT, Step.CERTIFY]), twice=st.booleans())
    def the_committee_takes_a_step(self, *, step: Step, twice: bool) -> None:
        for _ in range(2 if twice else 1):
            self.take(step)

    @rule(hours=st.sampled_from([1, 30, 24 * 16]))
    def time_passes(self, *, hours: int) -> None:
        self.pass_time(self.now + timedelta(hours=hours))

    @rule(data=st.data(), upheld=st.sampled_from([None, False, True]))
    @precondition(lambda self: self.envelopes and self.vote.state is State.PUBLISHED)
    def a_reading_is_objected_to(self, *, data: st.DataObject, upheld: bool | None) -> None:
        self.object_to(data.draw(st.sampled_from(self.envelopes)))
        if upheld is not None:
            self.answer(upheld=upheld)

    @invariant()
    def nothing_that_was_noticed_is_certified(self) -> None:
        if self.vote.state in {State.CERTIFIED, State.REJECTED}:
            assert self.objected(About.RESULT).open == 0
            assert self.objected(About.ROLL) == ObjectionStatus()
            for envelope in self.noticed:
                assert self.slips[self.slip_id(envelope)].counted.choice == (envelope.choice,)
            counted = [each.choice for each in self.ballots()]
            assert len(counted) == len(self.online) + len(self.envelopes)
            assert self.vote.totals.options["yes"] == counted.count(("yes",))
            assert self.vote.outcome.passed is (self.vote.state is State.CERTIFIED)

    def teardown(self) -> None:
        """Whoever does what the refusals say gets to the end."""
        for _ in range(30):
            if self.vote.state in FINAL:
                break
            self.take(Step.CERTIFY)
            if self.refusal is not None:
                self.follow(self.refusal)
        assert self.vote.state in FINAL, (self.vote.state, self.refusal)
        self.nothing_that_was_noticed_is_certified()

    def follow(self, refusal: Refusal) -> None:
        if isinstance(refusal, IllegalTransition):
            possible = str(refusal.fields["possible"]).split(", ")
            step = next((each for each in ONWARD if each in possible), None)
            if step is None:
                self.pass_time(self.vote.closes_at)
            else:
                self.take(step)
                if isinstance(self.refusal, SlipsMissing):
                    self.read_everything()
        elif isinstance(refusal, TooEarly):
            # Whoever handed it in sees in the published bundle how it was read.
            misread = list(filter(self.misread, self.envelopes))
            for envelope in misread:
                self.object_to(envelope)
            self.pass_time(datetime.fromisoformat(str(refusal.fields["not_before"])))
            self.take(Step.CERTIFY)
            assert misread or self.refusal is None, "whoever is told to wait has nothing else to do"
        elif isinstance(refusal, ObjectionsOpen):
            self.answer(upheld=True)
        else:
            assert isinstance(refusal, ObjectionUpheld)
            self.mend()

    def mend(self) -> None:
        if self.objected(About.ROLL).upheld_at is None:
            self.take(Step.RECOUNT)
        else:
            command = asks.VoidVote(command_id=uuid4(), vote_id=VOTE, reason="名册有误")
            self.vote = results.void(self.vote, command, DISPATCHER, now=self.now).vote


TestCount = Count.TestCase
TestCount.settings = settings(max_examples=examples(60), stateful_step_count=30)
