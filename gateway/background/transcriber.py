"""Takes each recording that intake has queued to the speech server, and brings back its transcript.

Intake keeps a job until its transcript is saved, so a transcriber may die at any point.
"""

from collections.abc import Callable, Mapping, Sequence
from uuid import UUID

import structlog
from prometheus_client import Counter

from contracts.intake.transcript_queries import ClaimRecording, SaveTranscript
from gateway.app_services import Rpc
from gateway.background.eraser import ask_as_system
from gateway.media.confined import ProgramFailedError
from gateway.media.storage import Storage
from gateway.media.upload import Upload
from gateway.speech import samples
from gateway.speech.client import SpeechClient, SpeechServerError

log = structlog.get_logger()

ATTEMPTS = Counter("qiaotou_transcriptions_total", "Attempts to turn a recording into text", ["outcome"])
_OUTCOMES = ("transcribed", "no_speech", "unreadable", "unreachable", "slow", "refused", "nonsense")
FindUploads = Callable[[Sequence[UUID]], Mapping[UUID, Upload]]


class Transcriber:
    """Sends one recording at a time."""

    def __init__(self, rpc: Rpc, find_uploads: FindUploads, storage: Storage, client: SpeechClient) -> None:
        self._rpc = rpc
        self._find_uploads = find_uploads
        self._storage = storage
        self._client = client
        # Create the series at the start, so that Prometheus sees the first failure as an increase.
        for outcome in _OUTCOMES:
            ATTEMPTS.labels(outcome)

    def transcribe_due(self) -> None:
        """Make one attempt for each recording that is due. Raises: the errors of RPC."""
        while job := ask_as_system(self._rpc, ClaimRecording()):
            try:
                text = self._transcribe(job.media_id)
            except SpeechServerError as error:
                _note_failure(error.cause, status=error.status)
            except ProgramFailedError, FileNotFoundError:
                _note_failure("unreadable")
            else:
                ask_as_system(
                    self._rpc, SaveTranscript(case_id=job.case_id, media_id=job.media_id, text=text)
                )
                ATTEMPTS.labels("transcribed" if text else "no_speech").inc()

    def _transcribe(self, media_id: UUID) -> str:
        """Return a recording's text. Raises: SpeechServerError, ProgramFailedError, FileNotFoundError."""
        if (upload := self._find_uploads([media_id]).get(media_id)) is None:
            raise FileNotFoundError
        with self._storage.temporary_folder() as folder:
            sound = samples.decode(self._storage.locate(upload.shown_path), folder=folder)
        if not samples.has_speech(sound):
            return ""
        return self._client.transcribe(samples.to_wav(sound), samples.measure(sound))


def _note_failure(cause: str, *, status: int | None = None) -> None:
    ATTEMPTS.labels(cause).inc()
    log.warning("transcription.failed", error=cause, status=status)
