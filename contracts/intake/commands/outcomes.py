"""The commands by which the reporters of merged cases get a result and answer it."""

from typing import Annotated, ClassVar

from contracts.intake.commands.cases import CaseCommand, PersonsChannel
from contracts.limits import MAX_TEXT_LENGTH, Version, described, limited
from contracts.readers import Readers, read_by


class AnswerOutcome(CaseCommand):
    """Say whether a merged report's matter is fixed, within fifteen days after its main case has ended.

    Answering no turns the report into an open case of its own, with `reason` added to it. The `reason` of a
    yes is added too. A yes can later be changed to no.
    """

    method: ClassVar[str] = "answer_outcome"
    fixed: Annotated[bool | None, described("Null records a call or a visit that reached nobody.")]
    channel: PersonsChannel
    score: Annotated[int, limited(minimum=1, maximum=5)] | None = None
    reason: Annotated[str, limited(maxLength=MAX_TEXT_LENGTH), read_by(Readers.REPORTER)] = ""
    expected_version: Version | None = None


class ShareResult(CaseCommand):
    """Write or correct the result that the reporters of all cases merged into this one read."""

    method: ClassVar[str] = "share_result"
    text: Annotated[str, limited(minLength=1, maxLength=300), read_by(Readers.MERGED)]
