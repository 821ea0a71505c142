"""A report can be spoken: a dispatcher hears it first, and nobody else hears a confidential one."""

import pytest
from msgspec.structs import replace

from contracts.intake.commands.cases import RedactCase
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import MediaKind, Urgency
from services.intake.case.access.disclosure import WHOLE, Access, hide_unreadable
from services.intake.case.model.states import State
from services.intake.case.model.values import Document, Stage
from services.intake.case.steps import confidentiality, corrections
from tests.unit.intake.asked import an_addition
from tests.unit.intake.builders import DISPATCHER, GAS, LAMP, NOW, RESIDENT, TEXT, a_photo, an_id, reported

VOICE = a_photo("voice", MediaKind.SOUND)
LINE = "三号楼有煤气味。"


@pytest.mark.parametrize("text", ["", TEXT])
def test_a_spoken_report_waits_for_a_dispatcher_although_it_has_a_category(text: str) -> None:
    case = reported(text=text, evidence=(VOICE,)).case
    assert (case.state, case.unheard) == (State.REPORTED, True)


@pytest.mark.parametrize(("text", "wordless"), [("", True), (TEXT, False)])
def test_the_event_says_whether_a_report_has_words(*, text: str, wordless: bool) -> None:
    assert reported(text=text, evidence=(VOICE,)).events[0].wordless is wordless


def test_a_spoken_report_of_an_urgent_category_goes_out_at_once_and_is_still_to_be_heard() -> None:
    case = reported(category=replace(LAMP, urgency=Urgency.URGENT), text="", evidence=(VOICE,)).case
    assert (case.state, case.unheard) == (State.CLASSIFIED, True)


@pytest.mark.parametrize(("typed", "text"), [("", LINE), (TEXT, TEXT)])
def test_the_dispatchers_line_stands_for_missing_words_and_can_raise_a_danger(typed: str, text: str) -> None:
    case = reported(category=None, text=typed, evidence=(VOICE,)).case
    heard = corrections.add_text(case, an_addition(text=LINE), DISPATCHER, recognised=GAS, now=NOW).case
    assert (heard.report.text, heard.unheard, heard.danger.status) == (text, False, DangerStatus.SUSPECTED)


def test_the_reporters_own_addition_leaves_a_recording_unheard() -> None:
    case = reported(text="", evidence=(VOICE,)).case
    assert corrections.add_text(case, an_addition(), RESIDENT, now=NOW).case.unheard


def test_a_redaction_with_files_passes_on_the_photo_and_no_recording() -> None:
    case = reported(evidence=(VOICE, a_photo()), confidential=True).case
    later = Document(
        media_id=an_id("call"), sha256="ab" * 32, kind=MediaKind.SOUND, stage=Stage.CHECK, cycle=1
    )
    command = RedactCase(command_id=an_id("redact"), case_id=case.case_id, text=LINE, with_files=True)
    case = confidentiality.redact(
        case.with_changes(documents=(*case.documents, later)), command, DISPATCHER, now=NOW
    ).case
    assert case.redaction is not None
    assert case.redaction.files == (a_photo().media_id,)
    seen = hide_unreadable(case, WHOLE._replace(exactly=False, access=Access.REDACTED))
    assert [each.kind for each in seen.documents] == [MediaKind.PHOTO]
