"""The immutable case value. `advancing.py` applies a step to it. Pure."""

from collections.abc import Callable, Iterable
from datetime import date, datetime
from functools import cache
from operator import attrgetter
from typing import Any, NewType
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from chassis.local_time import to_local_day
from contracts.categories import Purpose, Traits
from contracts.intake.events import CancelCause, Closure
from contracts.intake.views.cases import (
    Addition,
    Attempt,
    CaseReceipt,
    Channel,
    KeptFor,
    Redaction,
    TimeClaim,
)
from contracts.intake.views.danger import DangerStatus
from contracts.intake.views.proceedings import CaseProceeding, Conclusion
from contracts.procedures import CENTRE, PROCEDURES, CaseAudience, Procedure, Restriction, pick_narrowest
from contracts.vocabulary import (
    Building,
    Evidence,
    Kind,
    LawfulChannel,
    MediaKind,
    Point,
    RefusalReason,
    Role,
    Urgency,
)
from services.intake.case.model.danger import DANGER_FIELDS, Alarm, Danger
from services.intake.case.model.privacy import Privacy
from services.intake.case.model.states import By, State
from services.intake.case.model.values import (
    Absence,
    AccessScope,
    Accusation,
    Document,
    Interests,
    Stage,
    Urging,
)

CaseId = NewType("CaseId", UUID)


_UNCLASSIFIED = Traits()


class Case(msgspec.Struct, frozen=True, kw_only=True):
    """A case 案件, from its report to its archiving.

    `reporter_id` is None for an anonymous report. `version` counts timeline entries, late facts included, and
    is the ETag; `emitted` counts events. `state_since` is the time of the last change of state, and
    `aside_at` the time when the case was merged, refused or cancelled.

    `stated_traits` are those of its category, and None while it has none. Read them as `traits`.

    `lead`, `order_id`, `handler_id`, `attempts` and `due_at` (the department's deadline) belong to the
    current cycle. `conferences` counts referrals to the joint conference. `split_with` lists the other cases
    split from the same report, and `former_places` the communities and grids before reorganisations.

    `confidential_by` is the role that marked the case confidential, and `redaction` the dispatcher's version
    for those who may not read the original.

    `signed` is true once any department has signed for the case, and `returned` while its order is back with
    the dispatcher. `review_on` is the last day of its latest suspension.

    `incident_id` is the case's own id if it is an incident's main case. For a report, it is the last incident
    that the report joined. The value is kept when the report leaves the incident, so that no rule attaches
    the report again.

    `absent` are its persons who have died or left. `watch_building` is the building that a case
    without an address follows: that of a missed check-in, or of an applicant who has moved.
    `submitter_id` is the resident who sent an application from home. The reporter is then the applicant, and
    both have a reporter's rights.

    The `text` before the position `typed_from` is the product's own wording, such as the item of a check.

    `city_due_at` is when the city's 12345 platform wants its reply, and `city_reminded` names the last
    reminder of that (`hotline/deadlines.py`).
    """

    case_id: CaseId
    number: str
    state: State
    community: str
    grid: str
    text: str
    address: str
    point: Point | None
    building: Building | None = None
    household: str | None = None
    occurred_at: datetime
    channel: Channel
    reported_by: By
    reporter_id: UUID | None
    reported_at: datetime
    updated_at: datetime
    state_since: datetime
    cycle: int = 1
    escalation: int = 0
    category: str | None = None
    kind: Kind | None = None
    urgency: Urgency | None = None
    stated_traits: Traits | None = None
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    order_id: UUID | None = None
    handler_id: UUID | None = None
    documents: tuple[Document, ...] = ()
    attempts: tuple[Attempt, ...] = ()
    due_at: datetime | None = None
    due_provisional: bool = False
    question: str | None = None
    answer: str | None = None
    master_id: UUID | None = None
    refusal: RefusalReason | None = None
    lawful_channel: LawfulChannel | None = None
    cancelled_for: CancelCause | None = None
    conferences: int = 0
    closure: Closure | None = None
    score: int | None = None
    resolved: bool | None = None
    seal: str | None = None
    closed_at: datetime | None = None
    archived_at: datetime | None = None
    aside_at: datetime | None = None
    version: int = 0
    emitted: int = 0
    split_with: tuple[UUID, ...] = ()
    former_places: tuple[str, ...] = ()
    confidential_by: By | None = None
    redaction: Redaction | None = None
    additions: tuple[Addition, ...] = ()
    signed: bool = False
    returned: bool = False
    review_on: date | None = None
    time_claim: TimeClaim | None = None
    urging: Urging | None = None
    released_picture: UUID | None = None
    danger: Danger = Danger()
    accusation: Accusation | None = None
    interests: Interests = Interests()
    proceeding: CaseProceeding | None = None
    incident_id: UUID | None = None
    privacy: Privacy = Privacy()
    absent: tuple[Absence, ...] = ()
    watch_building: str | None = None
    submitter_id: UUID | None = None
    city_due_at: datetime | None = None
    city_reminded: str | None = None
    typed_from: int = 0

    @property
    def is_incident(self) -> bool:
        """Whether this is the main case of an incident."""
        return self.incident_id == self.case_id

    @property
    def current_incident(self) -> UUID | None:
        """The id of the incident that has this case as its main case or as a merged report."""
        return self.incident_id if self.incident_id in {self.case_id, self.master_id} else None

    @property
    def current_alarm(self) -> Alarm:
        """The alarm of the case's danger.

        If no alarm is stored, the danger counts as having been certain since the time of the report.
        """
        return self.danger.alarm or Alarm(since=self.reported_at)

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
    def typed_text(self) -> str:
        """The part of the text that a person typed. Only this is read as a report."""
        return self.text[self.typed_from :]

    @property
    def later_words(self) -> tuple[str, ...]:
        """The texts added after the report: the answer to the last question, and the additions."""
        return tuple(filter(None, (self.answer, *(each.text for each in self.additions))))

    @property
    def times_urged(self) -> int:
        """How often the case was urged."""
        return 0 if self.urging is None else self.urging.times

    @property
    def urged_at(self) -> datetime | None:
        """When the case was last urged."""
        return None if self.urging is None else self.urging.at

    @property
    def released_photo(self) -> Document | None:
        """The photo that staff have released for anybody to see, unless it was removed from the case."""
        return next((each for each in self.documents if each.media_id == self.released_picture), None)

    @property
    def longitude_deg(self) -> float | None:
        """The longitude of `point`, for its database column."""
        return None if self.point is None else self.point.longitude_deg

    @property
    def latitude_deg(self) -> float | None:
        """The latitude of `point`, for its database column."""
        return None if self.point is None else self.point.latitude_deg

    @property
    def question_open(self) -> bool:
        """Whether the reporter has not answered the last question."""
        return self.question is not None and self.answer is None

    @property
    def awaits_papers(self) -> bool:
        """Whether the case is an application that waits for its missing papers."""
        return self.state is State.AWAITING_REPORTER and self.waits_until is not None

    @property
    def has_papers(self) -> bool:
        """Whether the report's files are an applicant's papers. That outlasts a change of category."""
        return self.proceeding is not None and self.proceeding.application is not None

    @property
    def awaits_window(self) -> bool:
        """Whether the case is an application that waits for the window's check, and not for a dispatcher."""
        application = self.proceeding.application if self.proceeding else None
        is_sent = self.state is State.REPORTED and application is not None and application.to_check
        return is_sent and not (self.danger.is_active or self.confidential)

    @property
    def is_relayed(self) -> bool:
        """Whether the hotline or a clerk entered the report for somebody.

        That person may have no way to read a question.
        """
        return self.reported_by in {By.HOTLINE, By.CLERK}

    @property
    def unsigned(self) -> bool:
        """Whether no department has signed for the case. Always false for work created by a resolution."""
        return not self.signed and self.cycle == 1 and self.reported_by is not By.GOVERNANCE

    @property
    def report_files(self) -> tuple[Document, ...]:
        """The files that belong to the report, not to a result or a check."""
        return tuple(each for each in self.documents if each.stage is Stage.REPORT)

    @property
    def has_staff_words(self) -> bool:
        """Whether staff have added any text to the report."""
        return any(each.role != By.REPORTER for each in self.additions)

    @property
    def unheard_recordings(self) -> tuple[Document, ...]:
        """The report's recordings, unless staff have added text to the report since they came."""
        sounds = (each for each in self.report_files if each.kind is MediaKind.SOUND)
        unheard = (each for each in sounds if each.unheard or not self.has_staff_words)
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
    def anonymous(self) -> bool:
        """Whether the report is anonymous."""
        return self.reporter_id is None

    @property
    def traits(self) -> Traits:
        """What its category was when the case got it. Redefining that code changes nothing here."""
        return self.stated_traits or _UNCLASSIFIED

    @property
    def meaning(self) -> int:
        """The meaning that its category's code had when the case got it."""
        return self.traits.meaning

    @property
    def category_procedure(self) -> Procedure | None:
        """The procedure of `traits`, for its database column."""
        return None if self.category is None else self.traits.procedure

    @property
    def procedure(self) -> Procedure:
        """The kind of matter, which decides who reads and verifies it."""
        return Procedure.COMPLAINT if self.accusation else self.traits.procedure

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
            is_unknown = self.danger.is_active and self.urgency is not Urgency.URGENT
            public = not is_unknown and not self.traits.serves(Purpose.RESCUE)
        return (self.traits.serves(Purpose.VIOLENCE) or not public) and not self.privacy.shared

    @property
    def lasting_audience(self) -> CaseAudience:
        """Who may read the case after the centre has read the report and released it."""
        own = PROCEDURES[self.procedure].audience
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
        if self.privacy.held is not None and not self.privacy.unread:
            return KeptFor.LATER_WORDS
        if self.audience is None:
            return UNSET
        if self.is_personal_danger:
            return KeptFor.PERSON_IN_DANGER
        return KeptFor.READING if self.privacy.unread else KeptFor.SOURCE

    @property
    def may_accuse_unread(self) -> bool:
        """Whether text that mentions a staff post is still unread. If so, no rule may advance the case."""
        held = self.privacy.held
        return (self.privacy.unread and self.privacy.names_post) or (held is not None and held.name_post)

    @property
    def is_private_matter(self) -> bool:
        """Whether the case is confidential, or hidden from the community even after its classification."""
        return self.confidential or self.lasting_audience is not CaseAudience.COMMUNITY

    @property
    def restriction(self) -> Restriction:
        """The limits on access to the case."""
        accused, inherited, audience = self.accusation or Accusation(), self.privacy.inherited, self.audience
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
        )

    @property
    def recused(self) -> tuple[str, ...]:
        """The departments whose answer the case reviews, in any category. None is kept from a rescue."""
        petition = self.proceeding and self.proceeding.petition
        if not petition:
            return ()
        is_urgent_work = self.urgency is Urgency.URGENT and self.procedure is not Procedure.PETITION
        return () if self.holds_danger and is_urgent_work else petition.answered_before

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
        return (*self.interests.workers, *filter(None, [self.handler_id]))

    def list_urgers_on_day(self, at: datetime) -> tuple[UUID, ...]:
        """Return the accounts that have urged the case on the local day of `at`."""
        urging = self.urging
        return urging.by if urging is not None and to_local_day(urging.at) == to_local_day(at) else ()

    @property
    def confidential(self) -> bool:
        """保密: whether the report may be read only by its reporter, dispatchers and inspectors."""
        return self.confidential_by is not None or self.is_complaint

    @property
    def access_scope(self) -> AccessScope:
        """The fields that authorization depends on."""
        return AccessScope(
            grid=self.grid,
            community=self.community,
            reporter_id=self.reporter_id,
            submitter_id=self.submitter_id,
            departments=self.departments,
            is_call=self.reported_by is By.HOTLINE,
            restriction=self.restriction,
        )

    @property
    def departments(self) -> tuple[str, ...]:
        """The current lead 主办 and co-handlers 协办."""
        return self.co_handlers if self.lead is None else (self.lead, *self.co_handlers)

    def acting(self, role: By) -> By:
        """Return the role that acts in place of `role` if that one is accused, and otherwise `role`."""
        is_accused = self.accusation or self.privacy.inherited.accused_role
        return By(self.restriction.acting(Role(role))) if is_accused and role.value in CENTRE else role

    def is_reported_by(self, account: UUID | None) -> bool:
        """Return whether the account reported this case, or submitted it for its applicant."""
        return account is not None and account in (self.reporter_id, self.submitter_id)

    def handled_by(self, department: str) -> bool:
        """Return whether a department is the lead 主办 or a co-handler 协办 now."""
        return department in self.departments

    def receipt(self) -> CaseReceipt:
        """Return the receipt that answers a command on this case."""
        return CaseReceipt(
            case_id=self.case_id,
            confidential=self.confidential or msgspec.UNSET,
            incident_id=self.current_incident or msgspec.UNSET,
            number=self.number,
            state=self.state,
            cycle=self.cycle,
            version=self.version,
        )

    def receipt_with_danger(self) -> CaseReceipt:
        """Return the receipt, with what the reporter is told of the case's active danger, if it has one."""
        receipt = self.receipt()
        return (
            msgspec.structs.replace(
                receipt,
                danger=True,
                certain=self.certain,
                danger_kinds=self.current_alarm.purposes or msgspec.UNSET,
            )
            if self.danger.is_active
            else receipt
        )


def add_documents(case: Case, evidence: Iterable[Evidence], stage: Stage) -> tuple[Document, ...]:
    """Return the case's documents plus new evidence, without duplicates."""
    new = {each.media_id: each for each in filter_new_evidence(case, evidence)}
    return case.documents + tuple(
        Document(
            media_id=each.media_id,
            sha256=each.sha256,
            kind=each.kind,
            stage=stage,
            cycle=case.cycle,
            unheard=each.kind is MediaKind.SOUND and stage is Stage.REPORT and case.has_staff_words,
        )
        for each in new.values()
    )


def filter_new_evidence(case: Case, evidence: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return the files that the case does not have yet."""
    existing = {each.media_id for each in case.documents}
    return tuple(each for each in evidence if each.media_id not in existing)


def copy_fields(case: Case, view: type[msgspec.Struct]) -> dict[str, Any]:
    """Return the values of the fields that a view shares with a case or with the case's danger."""
    return {name: get(case) for name, get in _find_shared_fields(view)}


@cache
def _find_shared_fields(view: type[msgspec.Struct]) -> list[tuple[str, Callable[[Case], Any]]]:
    return [
        (name, attrgetter(f"danger.{DANGER_FIELDS[name]}" if name in DANGER_FIELDS else name))
        for name in view.__struct_fields__
        if name in DANGER_FIELDS or hasattr(Case, name)
    ]
