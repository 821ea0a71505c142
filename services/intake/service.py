"""The intake service: cases from report 上报 to archive 归档, with their figures, exports and archive log."""

from chassis.entrypoints.service import build_service
from services.feature import CHASSIS
from services.intake.archive.feature import ARCHIVE
from services.intake.bulletin.feature import BULLETIN
from services.intake.case.feature import CASES
from services.intake.changes.feature import CHANGES
from services.intake.danger.feature import DANGERS
from services.intake.erasure.feature import ERASURE
from services.intake.export.feature import EXPORTS
from services.intake.feature import GENERAL
from services.intake.figures.feature import FIGURES
from services.intake.history.feature import HISTORY
from services.intake.hotline.feature import HOTLINE
from services.intake.incident.feature import INCIDENTS
from services.intake.nearby.feature import NEARBY
from services.intake.note.feature import NOTES
from services.intake.overview.feature import OVERVIEW
from services.intake.proceedings.feature import PROCEEDINGS
from services.intake.publication.feature import PUBLICATION
from services.intake.recurring.feature import RECURRING
from services.intake.reference.feature import REFERENCE
from services.intake.reply.feature import REPLIES
from services.intake.table.feature import TABLE
from services.intake.transcription.feature import TRANSCRIPTION
from services.intake.triage.feature import TRIAGE

FEATURES = (
    ERASURE,
    HOTLINE,
    INCIDENTS,
    OVERVIEW,
    PUBLICATION,
    TRIAGE,
    TRANSCRIPTION,
    EXPORTS,
    HISTORY,
    NEARBY,
    RECURRING,
    REPLIES,
    TABLE,
    BULLETIN,
    FIGURES,
    ARCHIVE,
    NOTES,
    CHANGES,
    PROCEEDINGS,
    DANGERS,
    CASES,
    REFERENCE,
    GENERAL,
    CHASSIS,
)
IntakeService = build_service("intake", FEATURES, event_linger_s=0.04)
COMMANDS, EVENTS, QUERIES = IntakeService.commands, IntakeService.events, IntakeService.queries
