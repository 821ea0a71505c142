"""A canvass, its targets and their answers. Pure."""

from collections import Counter
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from uuid import UUID, uuid5

import msgspec

from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.registry.commands.canvasses import AnswerCanvass, StartCanvass
from contracts.registry.views.canvasses import (
    MAX_NOTE_LENGTH,
    MAX_QUESTION_LENGTH,
    MAX_QUESTIONS,
    MAX_SUPPLIES_LENGTH,
    MAX_TITLE_LENGTH,
    CanvassCounts,
    CanvassSubject,
    CanvassTargetView,
)
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.facts import BuildingPremises
from services.offline import MAX_AGE, resolve_offline_time
from services.registry.care.rounds.commitment import validate_due_date
from services.registry.care.rounds.entry import Entry
from services.wording import fit_text

# Everybody on a roll call is to be reached within this time of being listed.
ROLL_CALL_LIMIT = timedelta(hours=4)
_RESULTS = {
    Result.PASSED: "全部正常",
    Result.FAILED: "不符合",
    Result.NOT_HOME: "没人在",
    Result.REFUSED: "不愿接受排查",
    Result.GONE: "已关停、空置或迁走",
}
_ROLL_CALL_RESULTS = _RESULTS | {Result.PASSED: "平安", Result.FAILED: "居民急需帮助"}


class Closing(msgspec.Struct, frozen=True, kw_only=True):
    """A dispatcher's ending of a roll call, with the number of people not reached in each building."""

    at: datetime
    by: UUID
    reason: str
    unreached: dict[str, int]


class Canvass(msgspec.Struct, frozen=True, kw_only=True):
    """A canvass 排查: a door-to-door check. Each community handles the targets in its own buildings."""

    canvass_id: UUID
    title: str
    office: str
    subject: CanvassSubject
    questions: tuple[str, ...]
    due_on: date
    category: str | None
    started_by: UUID | None
    started_at: datetime
    incident_id: UUID | None = None
    reminded_at: datetime | None = None
    closings: tuple[Closing, ...] | None = None


class Answer(msgspec.Struct, frozen=True, kw_only=True):
    """The result of a visit, or a correction of it, with the diary entry and the case that resulted.

    `shared_at` is the time at which the answer arrived. It is None if the grid worker hides the note from the
    service centre.
    """

    answer_id: UUID
    at: datetime
    by: UUID
    result: Result
    failed: tuple[int, ...]
    note: str
    corrects: bool
    entry_id: UUID
    case_id: UUID | None = None
    replaces: tuple[UUID, ...] = ()
    shared_at: datetime | None = None
    needs_supplies: bool = False


class Target(msgspec.Struct, frozen=True, kw_only=True):
    """A person, door or premises to visit; its `answers` are in the order in which they arrived.

    Without `listed_at`, it has been listed since the canvass started.
    `report_id` is the case that has put a home on a roll call. Such a home may have no `household`.
    """

    target_id: UUID
    canvass_id: UUID
    building: str
    household: str | None = None
    person_id: UUID | None = None
    premises: BuildingPremises | None = None
    answers: tuple[Answer, ...] = ()
    listed_at: datetime | None = None
    report_id: UUID | None = None

    @property
    def standing(self) -> list[Answer]:
        """The answers that no correction has replaced."""
        replaced = {answer_id for each in self.answers for answer_id in each.replaces}
        return [each for each in self.answers if each.answer_id not in replaced]

    @property
    def failed(self) -> tuple[int, ...]:
        """The questions that failed in any uncorrected answer. Each of these failures has been reported."""
        return tuple(sorted({question for each in self.standing for question in each.failed}))

    @property
    def current(self) -> Answer | None:
        """The answer that determines the result: a failure, else a completed visit, else the latest.

        Two workers may answer offline, so a later answer must not hide a failure. Only a correction can
        replace a failure.
        """
        return max(self.standing, key=_rank_answer, default=None)

    @property
    def is_done(self) -> bool:
        """Whether the target needs no further visit."""
        return self.current is not None and self.current.result is not Result.NOT_HOME

    @property
    def is_not_home(self) -> bool:
        """Whether somebody has been there, and nobody has opened yet."""
        return self.current is not None and not self.is_done

    @property
    def needs_supplies(self) -> bool:
        """Whether somebody in no danger needs supplies. Only a correction takes that back."""
        return not self.failed and any(each.needs_supplies for each in self.standing)

    @property
    def is_refused(self) -> bool:
        """Whether the worker was turned away, so that nothing was checked."""
        return self.current is not None and self.current.result is Result.REFUSED

    def is_marked_confidential(self, entry: Entry) -> bool:
        """Return whether the worker chose to make a diary entry confidential.

        An entry that is confidential only because the check failed does not count, unless the worker has
        since corrected it in the diary and saved it as confidential.
        """
        shared_at = next(each.shared_at for each in reversed(self.answers) if each.entry_id == entry.entry_id)
        return entry.confidential and (shared_at is None or (entry.corrected_at or shared_at) > shared_at)


def _rank_answer(answer: Answer) -> tuple[bool, bool, datetime]:
    return answer.result is Result.FAILED, answer.result is not Result.NOT_HOME, answer.at


def build_canvass(command: StartCanvass, *, by: UUID | None, now: datetime) -> Canvass:
    """Return a validated canvass. Raises: Invalid, TextTooShort, TextTooLong."""
    if not 1 <= len(command.questions) <= MAX_QUESTIONS:
        raise Invalid("write one to ten questions", field="questions")
    return Canvass(
        canvass_id=command.canvass_id,
        title=fit_text(command.title, "title", 2, MAX_TITLE_LENGTH),
        office=fit_text(command.office, "office", 0, MAX_TITLE_LENGTH),
        subject=command.subject,
        questions=tuple(fit_text(each, "questions", 2, MAX_QUESTION_LENGTH) for each in command.questions),
        due_on=validate_due_date(command.due_on, "due_on", now=now),
        category=command.category,
        started_by=by,
        started_at=now,
    )


def build_roll_call(incident_id: UUID, *, now: datetime, title: str = "", by: UUID | None = None) -> Canvass:
    """Return an incident's roll call. Until a dispatcher starts it, it lists only reported homes."""
    return Canvass(
        canvass_id=incident_id,
        incident_id=incident_id,
        title=f"关爱对象排查：{title or '求助的住户'}",
        office="区指导中心",
        subject=CanvassSubject.PEOPLE,
        questions=("是否平安",),
        due_on=to_local_day(now),
        category=None,
        started_by=by,
        started_at=now,
    )


def build_answer(canvass: Canvass, command: AnswerCanvass, *, by: UUID, now: datetime) -> Answer:
    """Return a validated answer. Raises: Invalid, TextTooShort, TextTooLong."""
    failed = set(command.failed)
    if bool(failed) != (command.result is Result.FAILED) or not failed <= set(range(len(canvass.questions))):
        raise Invalid("tick the questions that failed, or choose another result", field="failed")
    if command.needs_supplies and not (canvass.incident_id and command.result is Result.PASSED):
        raise Invalid("not one of the choices", field="needs_supplies")
    note = fit_text(command.note, "note", 1 if command.corrects else 0, MAX_NOTE_LENGTH)
    supplies = fit_text(command.supplies or "", "supplies", 0, MAX_SUPPLIES_LENGTH)
    return Answer(
        answer_id=command.answer_id,
        at=resolve_offline_time(command.done_at, after=now - MAX_AGE, now=now) or now,
        by=by,
        result=command.result,
        failed=tuple(sorted(failed)),
        note="\n".join(filter(None, (supplies, note))),
        corrects=command.corrects,
        entry_id=uuid5(command.target_id, str(command.answer_id)),
        case_id=command.case_id or None,
        shared_at=None if command.confidential else now,
        needs_supplies=command.needs_supplies is True,
    )


def find_corrected_answers(target: Target, command: AnswerCanvass) -> list[Answer]:
    """Return the answers that a command corrects, the most significant first."""
    named = (each for each in target.standing if not command.replaces or each.answer_id in command.replaces)
    return sorted(named, key=_rank_answer, reverse=True) if command.corrects else []


def find_new_failures(target: Target, answer: Answer) -> tuple[int, ...]:
    """Return the questions that fail for the first time in an answer; none if it is already stored."""
    if any(each.answer_id == answer.answer_id for each in target.answers):
        return ()
    return tuple(each for each in answer.failed if each not in target.failed)


def derive_case_id(target: Target, questions: tuple[int, ...]) -> UUID:
    """Derive the id of the case that reports newly failed questions.

    Every retry and every worker's phone derives the same id, so only one case is created.
    """
    earlier_failures = sum(not set(questions).isdisjoint(each.failed) for each in target.answers)
    return uuid5(target.target_id, f"case {questions} {earlier_failures}")


def describe_answer(canvass: Canvass, target: Target, answer: Answer) -> str:
    """Describe an answer as text for the diary and for a case, without naming the person."""
    if canvass.incident_id:
        finding = "需要送物资" if answer.needs_supplies else _ROLL_CALL_RESULTS[answer.result]
        return "\n".join(filter(None, (f"{finding}（{canvass.title}）", answer.note)))
    name, location = (target.premises.name, target.premises.location) if target.premises else ("", "")
    failed = "".join(f"“{canvass.questions[each]}”" for each in answer.failed)
    finding = _RESULTS[answer.result] + failed
    lines = (f"{name} {finding}".strip(), f"{location} {canvass.title}".strip(), answer.note)
    return "\n".join(filter(None, lines))


def count_results(targets: Sequence[CanvassTargetView], *, questions: int) -> CanvassCounts:
    """Count the current results of the targets."""
    results = Counter(each.result for each in targets)
    failures = Counter(question for each in targets for question in each.failed)
    return CanvassCounts(
        total=len(targets),
        unvisited=results[None],
        passed=results[Result.PASSED],
        failed=results[Result.FAILED],
        not_home=results[Result.NOT_HOME],
        refused=results[Result.REFUSED],
        gone=results[Result.GONE],
        failed_by_question=tuple(failures[each] for each in range(questions)),
    )
