"""The commands of a mediation 人民调解."""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.intake.commands.cases import CaseCommand
from contracts.intake.views.mediation import PartyConsent
from contracts.limits import MAX_PLACE_LENGTH, MAX_TEXT_LENGTH, Code, Version, described, limited, words
from contracts.readers import Readers, read_by
from contracts.vocabulary import ChosenPlace, Point, Role

MIN_PARTIES, MAX_PARTIES = 2, 10
Violence = Annotated[
    bool, described("Whether anybody was hurt or threatened. The police then get a confidential case.")
]


class RecordDispute(CaseCommand):
    """登记纠纷: record a dispute for the community to mediate, or one that you have just settled.

    With `terms`, the dispute is recorded as settled by an oral agreement, which a colleague follows up. A
    dispute with violence, a danger to life or a request for secrecy is never settled like this. A clerk
    records the dispute in the name of the first party. The place is found as for a report. Without a
    category, the guidance centre chooses one.
    """

    method: ClassVar[str] = "record_dispute"
    worked_out: ClassVar[tuple[str, ...]] = ("found_grid", "found_place")
    category: Code | None = None
    text: Annotated[str, words(1, MAX_TEXT_LENGTH), read_by(Readers.REPORTER)]
    occurred_at: datetime
    violence: Violence
    parties: Annotated[tuple[UUID, ...], limited(maxItems=MAX_PARTIES)] = ()
    terms: Annotated[
        str, words(0, MAX_TEXT_LENGTH, more=": what all parties have freely agreed"), read_by(Readers.PARTIES)
    ] = ""
    follow_up_on: date | None = None
    grid: Code | None = None
    building: Code | None = None
    household: Code | None = None
    address: Annotated[str, words(0, MAX_PLACE_LENGTH)] = ""
    point: Point | None = None
    found_grid: Code | UnsetType = UNSET
    found_place: ChosenPlace | UnsetType = UNSET


class OpenMediation(CaseCommand):
    """受理调解: record or correct the parties, their consent and the mediator.

    This command also signs for the case's work order.
    """

    method: ClassVar[str] = "open_mediation"
    worked_out: ClassVar[tuple[str, ...]] = ("mediator_roles",)
    parties: Annotated[tuple[PartyConsent, ...], limited(minItems=MIN_PARTIES, maxItems=MAX_PARTIES)]
    violence: Violence
    mediator_id: Annotated[UUID, described("A member of the community's staff; by default you.")] | None = (
        None
    )
    lay_mediator_id: Annotated[UUID, described("A resident who mediates instead of staff.")] | None = None
    mediator_roles: tuple[Role, ...] = ()
    expected_version: Version | None = None


class RecordMediationMeeting(CaseCommand):
    """调解记录: record a meeting of the parties, who learn its day and read no text."""

    method: ClassVar[str] = "record_mediation_meeting"
    on: date
    text: Annotated[str, words(1, MAX_TEXT_LENGTH), read_by(Readers.HANDLERS)]
    violence: Violence = False
    expected_version: Version | None = None
