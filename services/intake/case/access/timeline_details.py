"""Who reads each detail of a case's timeline. A detail that is not listed here is only for staff. Pure."""

from contracts.intake.commands import applications, cases, corrections, mediation, petitions, proceedings
from contracts.readers import Readers, get_readers
from services.intake.case.model.states import Step

# Marks a check that was recorded as the follow-up of an application, a mediation or a petition.
FOLLOW_UP = "follow_up"

# Anybody may read these in the published cases too.
PUBLIC = frozenset({"department"})
# Codes, times and numbers that every reader of the case gets, even one who reads only its redaction.
# fmt: off
FACTS = PUBLIC | {
    "accepted", "accused_department", "accused_role", "afar", "after_min", "alarm_news", "alarm_news_by",
    "answer_by", "answered_at", "at", "attempts", "automatic", "card", "category", "cause", "changed",
    "channel", "claimed_at", "closure", "co_handlers", "community", "consenting", "contacted_at",
    "counted_due_at", "counted_lead", "danger_id", "danger_number", "distance_m", "done_at", "due_at",
    "due_on", "ended_at", "files", "finding", FOLLOW_UP, "follow_up_on", "from_category", "from_community",
    "from_grid", "from_state", "grid", "in_danger", "kept_for", "kind", "lead", "master", "master_id",
    "meeting_id", "met_on", "moved_m", "order_id", "parties", "photo_reused", "place", "place_in_doubt",
    "received_at", "removed", "resolution_id", "resolved", "result_id", "result_sha256", "review_asked",
    "review_on", "rework", "score", "seal", "separate", "sha256", "stage", "still_affected", "taken_from",
    "waits_for", "was_resolved", "was_score", "written",
}
# These are not given with a redaction, since they may point to the reporter: one who is not on the register
# may be the only tenant of a building, and a split case may be a complaint.
FACTS_OF_REPORTER = frozenset({
    "absence", "absence_noted", "absent_part", "from_dispute", "guest", "moved_with", "other", "other_id",
    "window_code",
})
# fmt: on

_OF_PAPERS = (Step.SUPPLY_PAPERS, Step.CHECK_PAPERS, Step.COMPLETE_PAPERS, Step.DISCONTINUE)
# What people write, by step and detail. Each has the readers of the command's field that it comes from.
TEXTS: dict[tuple[Step, str], Readers] = {
    (Step.ACCEPT_PETITION, "leader_post"): get_readers(petitions.AcceptPetition, "leader_post"),
    (Step.ADD_TEXT, "text"): get_readers(corrections.AddText, "text"),
    (Step.ANSWER_QUESTION, "answer"): get_readers(cases.AnswerQuestion, "text"),
    (Step.ASK_BY_DEPARTMENT, "question"): get_readers(cases.AskByDepartment, "question"),
    (Step.ASK_REPORTER, "question"): get_readers(cases.AskReporter, "question"),
    (Step.CHANGE_HANDLING, "reason"): get_readers(corrections.ChangeHandling, "reason"),
    (Step.CONCLUDE, "facts"): get_readers(proceedings.ConcludeCase, "facts"),
    (Step.CONCLUDE, "reference"): get_readers(proceedings.ConcludeCase, "reference"),
    (Step.CONCLUDE, "text"): get_readers(proceedings.ConcludeCase, "text"),
    (Step.CORRECT_CATEGORY, "reason"): get_readers(corrections.CorrectCategory, "reason"),
    (Step.CORRECT_PLACE, "reason"): get_readers(cases.CorrectPlace, "reason"),
    (Step.CORRECT_RESULT, "text"): get_readers(corrections.CorrectResult, "text"),
    (Step.FAIL_CHECK, "afar_reason"): get_readers(cases.FailCheck, "afar_reason"),
    (Step.FAIL_CHECK, "reason"): get_readers(cases.FailCheck, "reason"),
    (Step.NOTE_PETITION, "leader_post"): get_readers(petitions.NamePetitionLeader, "leader_post"),
    (Step.PASS_CHECK, "afar_reason"): get_readers(cases.PassCheck, "afar_reason"),
    (Step.PASS_CHECK, "reason"): get_readers(cases.PassCheck, "reason"),
    (Step.RECORD_DISSATISFIED, "reason"): get_readers(cases.RecordDissatisfied, "reason"),
    (Step.RECORD_MEDIATION_MEETING, "text"): get_readers(mediation.RecordMediationMeeting, "text"),
    # A result that stands closes the case although its reporter is dissatisfied.
    (Step.RECORD_SATISFIED, "reason"): get_readers(cases.RecordDissatisfied, "reason"),
    (Step.REDACT, "text"): get_readers(cases.RedactCase, "text"),
    (Step.REMOVE_EVIDENCE, "reason"): get_readers(corrections.RemoveEvidence, "reason"),
    (Step.REOPEN, "reason"): get_readers(cases.ReopenCase, "reason"),
    (Step.RESTORE, "reason"): get_readers(corrections.RestoreCase, "reason"),
    (Step.RESUME_TRIAGE, "reason"): get_readers(corrections.ResumeTriage, "reason"),
    (Step.RULE_ON_RESULT_TIME, "reason"): get_readers(corrections.RuleOnResultTime, "reason"),
    (Step.UNMERGE, "reason"): get_readers(corrections.UnmergeCase, "reason"),
    (Step.VOID_CERTIFICATE, "reason"): get_readers(applications.VoidCertificate, "reason"),
    **{(each, "text"): get_readers(applications.SupplyPapers, "text") for each in _OF_PAPERS},
    # Nobody types these.
    (Step.ISSUE_CERTIFICATE, "text"): Readers.REPORTER,
    (Step.NOTIFY_MISSING, "text"): Readers.REPORTER,
    (Step.REFUSE, "reason"): Readers.REPORTER,
    (Step.SEND_PAPERS, "text"): Readers.REPORTER,
}
TEXTS_OF_FOLLOW_UP = TEXTS | dict.fromkeys(
    ((Step.PASS_CHECK, "reason"), (Step.FAIL_CHECK, "reason")), get_readers(proceedings.FollowUpCase, "text")
)
