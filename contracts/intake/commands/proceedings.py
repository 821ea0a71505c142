"""The commands that applications, mediation and petitions share."""

from datetime import date
from typing import Annotated, ClassVar

from msgspec import UNSET, UnsetType

from contracts.intake.commands.cases import CaseCommand, PersonsChannel
from contracts.intake.commands.mediation import Violence
from contracts.intake.views.cases import Channel
from contracts.limits import MAX_TEXT_LENGTH, Version, described, limited, words
from contracts.procedures import Finding
from contracts.readers import Readers, read_by
from contracts.vocabulary import Evidence

MAX_REFERENCE_LENGTH = 60


class ConcludeCase(CaseCommand):
    """作出结论: conclude an application, a mediation or a petition, and thereby complete its order.

    The lead department may send this command. Until the result is checked, the lead can correct its
    conclusion, and an application's decision until the case is archived. If the order was completed without
    a conclusion, whoever checks the result copies the finding from the result.
    """

    method: ClassVar[str] = "conclude_case"
    finding: Finding
    text: Annotated[
        str,
        words(1, MAX_TEXT_LENGTH, more=": the decision with its reasons, or the agreed terms"),
        read_by(Readers.PARTIES),
    ]
    facts: (
        Annotated[
            str,
            words(0, MAX_TEXT_LENGTH, more=": the facts of a dispute, as the mediator states them"),
            read_by(Readers.PARTIES),
        ]
        | UnsetType
    ) = UNSET
    reference: Annotated[
        str, words(0, MAX_REFERENCE_LENGTH, more=": the number of the decision"), read_by(Readers.PARTIES)
    ] = ""
    evidence: tuple[Evidence, ...] = ()
    follow_up_on: (
        Annotated[date, described("By when to ask whether an agreement was kept; in seven days by default.")]
        | None
    ) = None
    consented: Annotated[
        bool, described("Whether all parties accepted a mediation in which they cannot be named.")
    ] = False
    absence_noted: (
        Annotated[bool, described("Required to approve or uphold for somebody among the case's `absences`.")]
        | UnsetType
    ) = UNSET
    violence: Violence = False
    expected_version: Version | None = None


class FollowUpCase(CaseCommand):
    """回访: record the check and the return visit of an application, a mediation or a petition together.

    If the check fails, the case goes back to the lead. If the check passes, a `score` closes the case, unless
    another role must make the return visit.
    """

    method: ClassVar[str] = "follow_up_case"
    holds: Annotated[bool, described("Whether the result was handed over, or the agreement kept.")]
    text: Annotated[
        str,
        words(0, MAX_TEXT_LENGTH, more="; required if the result does not hold"),
        read_by(Readers.HANDLERS),
    ] = ""
    score: Annotated[int, limited(minimum=1, maximum=5)] | None = None
    channel: PersonsChannel = Channel.PHONE
    violence: Violence = False
    expected_version: Version | None = None
