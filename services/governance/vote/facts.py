"""What the steps of a vote depend on. Pure."""

from datetime import date, datetime

import msgspec

from contracts.governance.views.elections import RunOff
from contracts.governance.views.rules import DecisionRule, Outcome, Subject
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.roll.roll import Roll
from services.governance.topic.wording import Recognised


class Facts(msgspec.Struct, frozen=True, kw_only=True):
    """What the guards look at; a decision fills in what its step needs.

    `by` is who acts, as the table names it; `on` is the day that the step is about, `today` that of Shanghai;
    `difference` names what of the roll does not match its entries; `upheld_at` is when an objection to the
    roll or the result was last upheld. `left` is what the election before has left to a run-off, `differs`
    names what of the run-off is not as it was there; `papers` counts the paper ballots, which can be read
    again if they are `marked`, `items` the work items that are named.
    """

    by: str
    now: datetime
    today: date
    on: date | None = None
    repeats: str | None = None
    seats: int | None = None
    left: RunOff | None = None
    differs: str | None = None
    run_off_exists: bool = False
    options: tuple[str, ...] = ()
    important: bool = False
    studied: bool = False
    confirmed: bool = False
    subject: Subject = Subject.QUESTION
    mode: BallotMode = BallotMode.OPEN
    roll_kind: RollKind | None = None
    rule: DecisionRule | None = None
    rule_in_force: bool = False
    about: Recognised = Recognised()
    heard: bool = False
    upheld: bool = False
    roll: Roll | None = None
    difference: str | None = None
    entitlements: int = 0
    open_objections: int = 0
    answered: bool = False
    upheld_at: datetime | None = None
    roll_upheld: bool = False
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    extended_until: datetime | None = None
    quorum_met: bool = True
    outcome: Outcome | None = None
    counted_at: datetime | None = None
    published_at: datetime | None = None
    papers: int = 0
    marked: bool = True
    mandate_used: bool = False
    items: int = 0
