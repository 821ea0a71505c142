"""The notifications and conference agenda items of generated cases. Pure."""

from collections.abc import Iterator
from uuid import UUID, uuid5

from services.governance.meeting.lifecycle import State as ItemState
from services.governance.meeting.meeting import Item, derive_item_id
from services.intake.case.model.states import State, Step
from services.notify.message.message import Note
from services.notify.message.repository import NewMessage
from services.notify.texts.templates import Template
from tools.bench.generated.timelines import CaseRecords

# What the reporter hears of each step.
_TEMPLATE_OF_STEP = {
    Step.REPORT: Template.REPORTED,
    Step.CLASSIFY: Template.CLASSIFIED,
    Step.ORDER_SIGNED: Template.STARTED,
    Step.ORDER_SUSPENDED: Template.SUSPENDED,
    Step.ORDER_COMPLETED: Template.ANSWERED,
    Step.PASS_CHECK: Template.CHECKED,
    Step.RECORD_DISSATISFIED: Template.ESCALATED,
    Step.RECORD_SATISFIED: Template.CLOSED,
    Step.ARCHIVE: Template.ARCHIVED,
    Step.MERGE: Template.MERGED,
    Step.REFUSE: Template.REFUSED,
    Step.WITHDRAW: Template.WITHDRAWN,
}


def iter_messages(life: CaseRecords) -> Iterator[NewMessage]:
    """Yield the messages to a case's reporter, oldest first."""
    case = life.case
    if case.report.reporter_id is None:
        return
    for entry in life.entries:
        if template := _TEMPLATE_OF_STEP.get(entry.step):
            note = Note(
                case.report.reporter_id,
                template,
                case.case_id,
                case.number,
                case.classification.category,
                entry.at,
            )
            yield NewMessage(_derive_event_id(case.case_id, entry.position), note)


def build_agenda_item(life: CaseRecords) -> Item | None:
    """Return a case's agenda item for the joint conference, or None if it has none."""
    case = life.case
    if case.state is not State.AWAITING_CONFERENCE:
        return None
    assert case.classification.category is not None, "an escalated case has a category"
    return Item(
        id=derive_item_id(case.case_id, case.work.conferences),
        case_id=case.case_id,
        number=case.number,
        category=case.classification.category,
        community=case.place.community,
        cycle=case.work.cycle,
        conference=case.work.conferences,
        escalated_at=case.state_since,
        state=ItemState.WAITING,
        is_complaint=case.is_complaint,
    )


def _derive_event_id(case_id: UUID, position: int) -> UUID:
    return uuid5(case_id, f"event {position}")
