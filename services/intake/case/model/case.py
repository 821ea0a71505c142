"""The immutable case value. `advancing.py` applies a step to it. Pure."""

from collections.abc import Callable, Iterable
from datetime import date, datetime
from functools import cache, cached_property
from operator import attrgetter
from typing import Any, NewType
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import DANGERS, Flag, Purpose, Traits
from contracts.intake.views.cases import CaseReceipt, KeptFor, Redaction
from contracts.intake.views.danger import DangerStatus
from contracts.intake.views.proceedings import CaseProceeding, Conclusion
from contracts.procedures import CENTRE, PROCEDURES, CaseAudience, Procedure, Restriction, pick_narrowest
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import Evidence, MediaKind, Role, Urgency, get_district_code
from services.intake.case.model.danger import DANGER_FIELDS, Alarm, Danger
from services.intake.case.model.privacy import Privacy
from services.intake.case.model.states import By, State
from services.intake.case.model.values import (
    Absence,
    Accusation,
    CasePlace,
    Classification,
    Document,
    Ending,
    Interests,
    Report,
    Stage,
    Work,
)
from services.visibility import AccessScope

CaseId = NewType("CaseId", UUID)


_UNCLASSIFIED = Traits()
PARTS = {
    "place": CasePlace,
    "report": Report,
    "classification": Classification,
    "work": Work,
    "ending": Ending,
}
_PART_OF = {name: part for part, kind in PARTS.items() for name in vars(kind) if not name.startswith("_")}
# Where a case has the value of a column or of a view's field, unless that is at its root.
PATHS = {name: f"{part}.{name}" for name, part in _PART_OF.items()}
PATHS |= {name: f"danger.{field}" for name, field in DANGER_FIELDS.items()}


class Case(msgspec.Struct, frozen=True, kw_only=True, dict=True):
    """A case 案件, from its report to its archiving.

    `version` counts timeline entries, late facts included, and is the ETag; `emitted` counts events.
    `state_since` is the time of the last change of state. `split_with` lists the other cases split from the
    same report, and `absent` its persons who have died or left.

    `incident_id` is the case's own id if it is an incident's main case. For a report, it is the last incident
    that the report joined. It is kept when the report leaves, so that no rule attaches the report again.

    `confidential_by` is the role that marked the case confidential, and `redaction` the dispatcher's version
    for those who may not read the original.
    """

    case_id: CaseId
    number: str
    state: State
    state_since: datetime
    updated_at: datetime
    version: int = 0
    emitted: int = 0
    place: CasePlace
    report: Report
    classification: Classification = Classification()
    work: Work = Work()
    ending: Ending = Ending()
    documents: tuple[Document, ...] = ()
    released_picture: UUID | None = None
    master_id: UUID | None = None
    split_with: tuple[UUID, ...] = ()
    incident_id: UUID | None = None
    confidential_by: By | None = None
    redaction: Redaction | None = None
    accusation: Accusation | None = None
    privacy: Privacy = Privacy()
    interests: Interests = Interests()
    danger: Danger = Danger()
    proceeding: CaseProceeding | None = None
    absent: tuple[Absence, ...] = ()

    @property
    def is_incident(self) -> bool:
        """Whether this is the main case of an incident."""
        return self.incident_id == self.case_id

    @property
    def is_place_unconfirmed(self) -> bool:
        """Whether the case was moved to a place that its text mentions, and nobody has confirmed that.

        Dangers are moved in this way. The mention stays, equal to the grid, until a person settles the place.
        """
        return self.place.mention is not None and self.place.mention.code == self.place.grid

    @property
    def lacks_directions(self) -> bool:
        """Whether a rescuer could not find this danger: it has no place, and they may not read its text."""
        has_place = self.is_placed or self.place.address or self.place.point or self.place.mention
        is_withheld = self.is_complaint or (self.confidential and self.redaction is None)
        return self.danger.is_active and is_withheld and not has_place

    @property
    def is_placed(self) -> bool:
        """Whether its place is known, and narrower than the district."""
        return self.place.grid not in {UNKNOWN_PLACE, get_district_code(self.number)}

    @property
    def current_incident(self) -> UUID | None:
        """The id of the incident that has this case as its main case or as a merged report."""
        return self.incident_id if self.incident_id in {self.case_id, self.master_id} else None

    @property
    def current_alarm(self) -> Alarm:
        """The alarm of the case's danger.

        If no alarm is stored, the danger counts as having been certain since the time of the report.
        """
        return self.danger.alarm or Alarm(since=self.report.reported_at)

    @property
    def certain(self) -> bool:
        """Whether the case has an active danger that is rated as certain, not merely as possible."""
        return self.danger.is_active and not self.current_alarm.possible

    @property
    def danger_denied(self) -> bool:
        """Whether the reporter has answered that a possible danger is not a danger."""
        return self.danger.is_active and self.current_alarm.denied

    @property
    def holds_danger(self) -> bool:
        """Whether the case has an active danger, and no separate rescue case was created for it."""
        return self.danger.is_active and self.danger.rescue_id is None

    @property
    def released_photo(self) -> Document | None:
        """The photo that staff have released for anybody to see, unless it was removed from the case."""
        return next((each for each in self.documents if each.media_id == self.released_picture), None)

    @property
    def awaits_papers(self) -> bool:
        """Whether the case is an application that waits for its missing papers."""
        return self.state is State.AWAITING_REPORTER and self.waits_until is not None

    @property
    def has_papers(self) -> bool:
        """Whether the report's files are an applicant's papers, even if the category has changed since."""
        return self.proceeding is not None and self.proceeding.application is not None

    @property
    def awaits_window(self) -> bool:
        """Whether the case is an application that waits for the window's check, and not for a dispatcher."""
        application = self.proceeding.application if self.proceeding else None
        is_sent = self.state is State.REPORTED and application is not None and application.to_check
        return is_sent and not (self.danger.is_active or self.confidential)

    @property
    def unsigned(self) -> bool:
        """Whether no department has signed for the case. Always false for work created by a resolution."""
        return not self.work.signed and self.work.cycle == 1 and self.report.reported_by is not By.GOVERNANCE

    @property
    def report_files(self) -> tuple[Document, ...]:
        """The files that belong to the report, not to a result or a check."""
        return tuple(each for each in self.documents if each.stage is Stage.REPORT)

    @property
    def unheard_recordings(self) -> tuple[Document, ...]:
        """The report's recordings, unless staff have added text to the report since they came."""
        sounds = (each for each in self.report_files if each.kind is MediaKind.SOUND)
        unheard = (each for each in sounds if each.unheard or not self.report.has_staff_words)
        return tuple(unheard) if self.danger.rescue_of is None else ()

    @property
    def unheard(self) -> bool:
        """Whether the report has a recording that no person has written down."""
        return bool(self.unheard_recordings)

    @property
    def machine_words(self) -> tuple[str, ...]:
        """The transcripts of the recordings."""
        return tuple(each.transcript for each in self.documents if each.transcript)

    @property
    def traits(self) -> Traits:
        """The traits that its category had when the case was classified."""
        return self.classification.stated_traits or _UNCLASSIFIED

    @property
    def meaning(self) -> int:
        """The meaning that its category's code had when the case got it."""
        return self.traits.meaning

    @property
    def procedure(self) -> Procedure:
        """The kind of matter, which decides who reads and verifies it."""
        return Procedure.COMPLAINT if self.accusation else self.traits.procedure

    @property
    def may_be_written(self) -> bool:
        """Whether a written answer is allowed. A danger or an incident always needs a check on site."""
        if self.danger.is_active or self.is_incident or self.traits.serves(*DANGERS, Purpose.WATCH_ALARM):
            return False
        is_plain_enquiry = self.traits.has(Flag.ENQUIRY) and not self.is_complaint
        return PROCEDURES[self.procedure].may_be_written or is_plain_enquiry

    @property
    def is_written(self) -> bool:
        """书面答复: whether the case is answered in writing, so that its result needs no photo and no check.

        The category decides, unless a choice was made for this case.
        """
        chosen = self.work.asks_written
        is_wanted = self.traits.has(Flag.WRITTEN) if chosen is None else chosen
        return is_wanted and self.may_be_written

    @property
    def conclusion(self) -> Conclusion | None:
        """The conclusion of the current cycle. It becomes valid once the case is answered."""
        return None if self.proceeding is None else self.proceeding.conclusion

    @property
    def waits_until(self) -> date | None:
        """The day until which the procedure extends the time limit of the current state."""
        is_waiting = self.state in {State.AWAITING_REPORTER, State.ANSWERED}
        return self.proceeding.waits_until if is_waiting and self.proceeding else None

    @property
    def is_complaint(self) -> bool:
        """Whether the case is a complaint about staff."""
        return self.procedure is Procedure.COMPLAINT

    @property
    def is_pressing(self) -> bool:
        """Whether the case is a danger for which somebody has been, or is about to be, called out."""
        return self.certain or (self.danger.is_active and self.danger.status is not DangerStatus.SUSPECTED)

    @property
    def is_personal_danger(self) -> bool:
        """Whether the case is about a danger to a person. A danger of unknown kind counts as one."""
        public = self.current_alarm.public if self.danger.is_active else None
        if public is None:
            is_unknown = self.danger.is_active and self.classification.urgency is not Urgency.URGENT
            public = not is_unknown and not self.traits.serves(Purpose.RESCUE)
        return (self.traits.serves(Purpose.VIOLENCE) or not public) and not self.privacy.shared

    @property
    def lasting_audience(self) -> CaseAudience:
        """Who may read the case after the centre has read the report and released it."""
        own = pick_narrowest(PROCEDURES[self.procedure].audience, self.traits.audience)
        if self.is_personal_danger:
            own = pick_narrowest(own, CaseAudience.HIDDEN if self.privacy.names_post else CaseAudience.CENTRE)
        return pick_narrowest(own, self.privacy.inherited.audience)

    @property
    def audience(self) -> CaseAudience | None:
        """Who may read the case now; None if the usual readers of its procedure may."""
        is_waiting = self.privacy.unread and not self.is_pressing
        found = pick_narrowest(
            self.lasting_audience, CaseAudience.CENTRE if is_waiting else CaseAudience.COMMUNITY
        )
        return None if found is PROCEDURES[self.procedure].audience else found

    @property
    def kept_for(self) -> KeptFor | UnsetType:
        """The reason why part of the case is withheld from the community; UNSET if nothing is withheld."""
        if self.privacy.held is not None and (self.work.lead is not None or not self.privacy.unread):
            return KeptFor.LATER_WORDS
        if self.audience is None:
            return UNSET
        if self.is_personal_danger:
            return KeptFor.PERSON_IN_DANGER
        if self.privacy.unread:
            return KeptFor.READING
        return KeptFor.CATEGORY if self.audience is self.traits.audience else KeptFor.SOURCE

    @property
    def may_accuse_unread(self) -> bool:
        """Whether text that mentions staff is still unread. If so, no rule may advance the case."""
        held = self.privacy.held
        return (self.privacy.unread and self.privacy.names_post) or (held is not None and held.name_post)

    @property
    def is_private_matter(self) -> bool:
        """Whether the case is confidential, or hidden from the community even after its classification."""
        return self.confidential or self.lasting_audience is not CaseAudience.COMMUNITY

    @property
    def is_bound_to_device(self) -> bool:
        """Whether this is a private matter from a shared phone, which other devices open only with a code."""
        return self.privacy.shared_phone and self.restriction.is_kept_from_family

    @property
    def may_miss_questions(self) -> bool:
        """Whether the reporter may have no way to read a question, so that staff have to ring."""
        return self.report.is_relayed or self.is_bound_to_device

    @cached_property
    def restriction(self) -> Restriction:
        """The limits on access to the case."""
        accused = self.accusation or Accusation()
        inherited = self.privacy.inherited
        audience = self.audience
        is_rescue = audience is CaseAudience.HIDDEN and (
            self.holds_danger or self.danger.rescue_of is not None
        )
        return Restriction(
            procedure=self.procedure,
            confidential=self.confidential,
            accused_role=accused.role or inherited.accused_role,
            accused_department=None if is_rescue else accused.department or inherited.accused_department,
            audience=audience or UNSET,
            rescue=is_rescue or UNSET,
            recused=self.recused or UNSET,
            blames_street=self.privacy.blames_street or UNSET,
        )

    @property
    def recused(self) -> tuple[str, ...]:
        """The departments that may not handle the case, because it reviews their answer; none in a rescue."""
        petition = self.proceeding and self.proceeding.petition
        if not petition:
            return ()
        is_urgent_work = (
            self.classification.urgency is Urgency.URGENT and self.procedure is not Procedure.PETITION
        )
        return () if self.holds_danger and is_urgent_work else petition.answered_before

    def with_changes(self, **changes: Any) -> Case:
        """Return a copy of the case with some fields changed, whichever of its `PARTS` they are in.

        For example, `lead=...` changes `work.lead`. If a new `work` is given too, the lead is set in that.
        """
        by_part: dict[str, dict[str, Any]] = {}
        for name in changes.keys() & _PART_OF.keys():
            by_part.setdefault(_PART_OF[name], {})[name] = changes.pop(name)
        for part, fields in by_part.items():
            base = changes.get(part) or getattr(self, part)
            changes[part] = msgspec.structs.replace(base, **fields)
        return msgspec.structs.replace(self, **changes)

    def with_danger(self, **changes: object) -> Case:
        """Return a copy of the case with some fields of its danger changed."""
        return msgspec.structs.replace(self, danger=msgspec.structs.replace(self.danger, **changes))

    def restriction_for(self, account: UUID | None) -> Restriction:
        """Return the access limits for one account. The clerk who took the report down may always read it."""
        restriction = self.restriction
        if account is None or account != self.privacy.taken_by or restriction.is_hidden:
            return restriction
        return msgspec.structs.replace(restriction, audience=UNSET)

    @property
    def workers(self) -> tuple[UUID, ...]:
        """The accounts that did the work."""
        return (*self.interests.workers, *filter(None, [self.work.handler_id]))

    @property
    def confidential(self) -> bool:
        """保密: whether the report may be read only by its reporter, dispatchers and inspectors."""
        return self.confidential_by is not None or self.is_complaint

    @property
    def is_watch_alarm(self) -> bool:
        """Whether the case is the alarm of a neighbour watch."""
        return self.traits.serves(Purpose.WATCH_ALARM)

    @cached_property
    def access_scope(self) -> AccessScope:
        """The fields that authorization depends on."""
        return AccessScope(
            case_id=self.case_id,
            reported_at=self.report.reported_at,
            grid=self.place.grid,
            community=self.place.community,
            reporter_id=self.report.reporter_id,
            submitter_id=self.report.submitter_id,
            departments=self.work.departments,
            is_call=self.report.reported_by is By.HOTLINE,
            is_kept_from_street=self.is_place_unconfirmed or self.is_watch_alarm,
            restriction=self.restriction,
        )

    def acting(self, role: By) -> By:
        """Return the role that acts in place of `role` if that one is accused, and otherwise `role`."""
        is_accused = self.accusation or self.privacy.inherited.accused_role
        return By(self.restriction.acting(Role(role))) if is_accused and role.value in CENTRE else role

    def is_reported_by(self, account: UUID | None) -> bool:
        """Return whether the account reported this case, or submitted it for its applicant."""
        return account is not None and account in (self.report.reporter_id, self.report.submitter_id)

    def receipt(self) -> CaseReceipt:
        """Return the receipt that answers a command on this case."""
        return CaseReceipt(
            case_id=self.case_id,
            confidential=self.confidential or msgspec.UNSET,
            incident_id=self.current_incident or msgspec.UNSET,
            number=self.number,
            state=self.state,
            cycle=self.work.cycle,
            version=self.version,
        )

    def receipt_with_danger(self) -> CaseReceipt:
        """Return the receipt, with what the reporter is told of the case's active danger, if it has one."""
        if not self.danger.is_active:
            return self.receipt()
        kinds = self.current_alarm.purposes or msgspec.UNSET
        return msgspec.structs.replace(self.receipt(), danger=True, certain=self.certain, danger_kinds=kinds)


def add_documents(case: Case, evidence: Iterable[Evidence], stage: Stage) -> tuple[Document, ...]:
    """Return the case's documents plus new evidence, without duplicates."""
    new = {each.media_id: each for each in filter_new_evidence(case, evidence)}
    return case.documents + tuple(
        Document(
            media_id=each.media_id,
            sha256=each.sha256,
            kind=each.kind,
            stage=stage,
            cycle=case.work.cycle,
            unheard=each.kind is MediaKind.SOUND and stage is Stage.REPORT and case.report.has_staff_words,
        )
        for each in new.values()
    )


def filter_new_evidence(case: Case, evidence: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return the files that the case does not have yet."""
    existing = {each.media_id for each in case.documents}
    return tuple(each for each in evidence if each.media_id not in existing)


def build_case(**fields: Any) -> Case:
    """Build a case from a flat list of fields, putting each into the one of its `PARTS` that has it."""
    parts: dict[str, Any] = {}
    for part, kind in PARTS.items():
        own_fields = {name: fields.pop(name) for name in kind.__struct_fields__ if name in fields}
        parts[part] = kind(**own_fields)
    return Case(**parts, **fields)


def copy_fields(case: Case, names: tuple[str, ...]) -> dict[str, Any]:
    """Return the named fields of a case, from whichever part holds each. Unknown names are skipped."""
    return {name: get(case) for name, get in _find_getters(names)}


@cache
def _find_getters(names: tuple[str, ...]) -> list[tuple[str, Callable[[Case], Any]]]:
    """Return a getter for each name that is a field or property of a case, or a field of one of its parts."""
    known = (name for name in names if name in PATHS or (hasattr(Case, name) and name not in PARTS))
    return [(name, attrgetter(PATHS.get(name, name))) for name in known]
