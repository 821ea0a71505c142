"""Commands that correct a mistake in a case. Each is recorded on the timeline."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import CaseCommand
from contracts.limits import MAX_TEXT_LENGTH, Code, Version, described, limited, words
from contracts.readers import Readers, read_by
from contracts.vocabulary import Evidence

_Reason = Annotated[str, words(1, MAX_TEXT_LENGTH)]


class CorrectCategory(CaseCommand):
    """更正类别: give a classified case another category or other departments.

    Without a `lead`, the category's own department leads; without `co_handlers`, the present co-handlers
    stay. If a department changes, the order is recalled and offered again. If the lead stays, its order gets
    the category's time limit, unless the order is overdue already. Once the department has answered, only the
    category changes.
    """

    method: ClassVar[str] = "correct_category"
    category: Code
    reason: Annotated[_Reason, read_by(Readers.HANDLERS)]
    lead: Code | None = None
    co_handlers: Annotated[tuple[Code, ...], limited(maxItems=10)] | None = None
    expected_version: Version | None = None


class ChangeHandling(CaseCommand):
    """更改办理方式: have a case answered in writing if `written` is true, and otherwise handled on site.

    A written answer needs no photo and no check on site. So a case that the department has already answered
    skips to its return visit if it becomes written, and goes back to its check if it stops being so.
    """

    method: ClassVar[str] = "change_handling"
    written: bool
    reason: Annotated[_Reason, read_by(Readers.HANDLERS)]
    expected_version: Version | None = None


class UnmergeCase(CaseCommand):
    """撤销并案: take a report out of its main case; it waits to be classified again."""

    method: ClassVar[str] = "unmerge_case"
    reason: Annotated[_Reason, read_by(Readers.REPORTER)]
    expected_version: Version | None = None


class LeaveIncident(CaseCommand):
    """不是这件事: your report is about something other than the incident; it waits to be classified."""

    method: ClassVar[str] = "leave_incident"


class RestoreCase(CaseCommand):
    """恢复受理: undo a refusal, a lapse or a withdrawal; the case waits to be classified again.

    A dispatcher may undo a refusal or a lapse. The reporter may undo a lapse or a withdrawal. A case lapses
    when its reporter does not answer a question in time.
    """

    method: ClassVar[str] = "restore_case"
    reason: Annotated[_Reason, read_by(Readers.REPORTER)]
    expected_version: Version | None = None


class ResumeTriage(CaseCommand):
    """不再等待答复: go on without the reporter's answer, which can still be given afterwards."""

    method: ClassVar[str] = "resume_triage"
    reason: Annotated[_Reason, read_by(Readers.STAFF)]
    expected_version: Version | None = None


class AddText(CaseCommand):
    """补充说明: add text, and optionally files, to a report that is neither archived nor cancelled.

    The reporter may send this command. A dispatcher, and the hotline or clerk who took the report, may send
    it to enter what a caller says.
    """

    method: ClassVar[str] = "add_text"
    text: Annotated[str, words(1, MAX_TEXT_LENGTH), read_by(Readers.REPORTER)]
    evidence: tuple[Evidence, ...] = ()
    expected_version: Version | None = None


class RemoveEvidence(CaseCommand):
    """删除照片: remove a wrong file from a report that is not archived.

    The reporter may send this command, and so may a dispatcher, who must give a reason. To remove a file from
    a department's result, use `CorrectResult`.
    """

    method: ClassVar[str] = "remove_evidence"
    media: Annotated[UUID, described("A file of the stage `report` in `GET /cases/{case_id}/evidence`.")]
    reason: Annotated[str, words(0, MAX_TEXT_LENGTH), read_by(Readers.REPORTER)] = ""
    expected_version: Version | None = None


class CorrectResult(CaseCommand):
    """更正答复: say what is wrong in a result or its photos, until the case is closed.

    The departments that handle the case may send this command. The result's text is not changed; the
    correction is added to the timeline. The lead may remove a wrong file, but must replace the last photo or
    document with another. If the case has a conclusion and no file is removed, the lead's text replaces the
    conclusion's, so give it in full; the reporter is told.
    """

    method: ClassVar[str] = "correct_result"
    text: Annotated[_Reason, read_by(Readers.REPORTER)]
    media: Annotated[UUID | None, described("A wrong file of the latest result, to be removed.")] = None
    evidence: tuple[Evidence, ...] = ()
    expected_version: Version | None = None


class CorrectRating(CaseCommand):
    """修改评价: replace the rating of your own closed case, until the case is archived.

    It does not matter who entered the earlier rating. The case stays closed; reopen it to have the work done
    again.
    """

    method: ClassVar[str] = "correct_rating"
    resolved: bool
    score: Annotated[int, limited(minimum=1, maximum=5)]
    expected_version: Version | None = None


class RuleOnResultTime(CaseCommand):
    """认定办结时间: decide whether a result counts from the time in the case's `time_claim`.

    If the claim is not `accepted`, the result is late. A ruling can be replaced until the case is archived.
    """

    method: ClassVar[str] = "rule_on_result_time"
    accepted: bool
    reason: Annotated[_Reason, read_by(Readers.HANDLERS)]
    expected_version: Version | None = None


class AnswerHelpRequest(CaseCommand):
    """Record what was done for a home that needs help. With `danger`, send a rescuer, who reads the text.

    The receipt is then that of the danger's case. The home stays on the roll call.
    """

    method: ClassVar[str] = "answer_help_request"
    text: Annotated[
        str, words(0, MAX_TEXT_LENGTH, more="; a danger needs none"), read_by(Readers.REPORTER)
    ] = ""
    danger: bool = False
