"""机器转写: a recording gets a machine's transcript, which can suggest a danger but decides nothing. Pure."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from msgspec.structs import replace

from contracts.intake.events import CaseRecordingTranscribed
from services.intake.case.lifecycle.advancing import Outcome, build_event
from services.intake.case.model.case import Case
from services.intake.case.steps import alarms
from services.intake.recognition.recogniser import Recognition


def may_be_transcribed(case: Case) -> bool:
    """Return whether a case's recordings may go to a speech server: not if it is secret, or may accuse."""
    is_secret = case.confidential or case.report.anonymous or case.restriction.is_hidden
    return not (is_secret or case.may_accuse_unread or case.has_papers)


def needs_transcript(case: Case, media_id: UUID) -> bool:
    """Return whether a recording is unheard, has no transcript, and may leave the cell."""
    return may_be_transcribed(case) and any(
        each.media_id == media_id and not each.transcript for each in case.unheard_recordings
    )


def add_transcript(
    case: Case, media_id: UUID, text: str, found: Recognition | None, *, now: datetime
) -> Outcome:
    """Store a transcript, in which the danger `found` was recognised.

    It is no step of the timeline, so the version that a dispatcher has on her screen stays valid.
    """
    documents = tuple(
        replace(each, transcript=text) if each.media_id == media_id else each for each in case.documents
    )
    case = case.with_changes(
        documents=documents,
        danger=alarms.suspect_from_transcript(case, found, now=now),
        emitted=case.emitted + 1,
    )
    fields = {"suspected": found is not None and not case.danger.beyond_limit}
    return Outcome(case, (build_event(CaseRecordingTranscribed, case, now, fields),), ())


def remove_transcripts(case: Case, media_ids: Collection[UUID]) -> Case:
    """Return a case without the transcripts of some recordings."""
    documents = (
        replace(each, transcript="") if each.media_id in media_ids else each for each in case.documents
    )
    return case.with_changes(documents=tuple(documents))
