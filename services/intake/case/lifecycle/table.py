"""The life cycle of a case as a table: each transition, its permitted roles and its guards. Pure.

`LOOP` follows the order of the six steps 六步闭环. The rows of `SIDE` and `PROCEDURES` change no state.
"""

from collections.abc import Iterable
from functools import partial
from typing import Any

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger, never
from contracts.intake import events
from services.intake.case.lifecycle import guards, procedure_guards, side_guards
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.lifecycle.procedure_guards import require_other_reviewer, require_revisable_result
from services.intake.case.model import proceeding
from services.intake.case.model.states import ON_THE_WAY, STILL_OPEN, UNRESOLVED, VERIFIERS, By, State, Step

Row = lifecycle.Row[State, Step, By, GuardInput]
_USUAL = (proceeding.clear_outdated,)
_JUDGING = (*_USUAL, proceeding.judge_agreement)
command = partial(Row, Trigger.COMMAND, effects=_USUAL)
fact = partial(Row, Trigger.FACT, effects=_USUAL)  # an event of another service
timer = partial(Row, Trigger.TIMER, effects=_USUAL)


def in_each(states: Iterable[State], step: Step, roles: frozenset[By], **options: Any) -> list[Row]:
    """Return one row for each state, for a step that leaves the state unchanged.

    If the system takes the step, the rows are timer rows.
    """
    kind = Trigger.TIMER if roles == _SYSTEM else Trigger.COMMAND
    return [
        Row(kind, state, step, state, roles, **options) for state in sorted(states, key=list(State).index)
    ]


_REPORTERS = frozenset({By.GRID_WORKER, By.RESIDENT, By.CLERK, By.HOTLINE})
# Whoever reports for a caller has nothing to follow.
_NEIGHBOURS = frozenset({By.GRID_WORKER, By.RESIDENT})
_REPORTER = frozenset({By.REPORTER})
_DISPATCHER = frozenset({By.DISPATCHER})
# The hotline and clerks act for a caller whose report they took (`permissions.list_roles`).
_REPORTING_SIDE = frozenset({By.REPORTER, By.HOTLINE, By.CLERK})
_SPEAKERS = _REPORTING_SIDE | _DISPATCHER
_CLASSIFIERS = frozenset({By.DISPATCHER, By.RULE})
_GRID_WORKER = frozenset({By.GRID_WORKER})
_WINDOW = frozenset({By.CLERK})
_AT_THE_PLACE = frozenset({By.GRID_WORKER, By.DISPATCHER, By.DEPARTMENT})
# The procedure says which of these act in a case (`four_eyes.py`).
_CALLERS = frozenset({By.CLERK, By.DISPATCHER, By.INSPECTOR})
_VISITORS = _CALLERS | _REPORTER
_REOPENERS = frozenset({By.REPORTER, By.INSPECTOR})
_TAKING_PART = frozenset({By.REPORTER, By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.DEPARTMENT})
_CENTRE = frozenset({By.DISPATCHER, By.INSPECTOR})
_DEPARTMENT = frozenset({By.DEPARTMENT})
_RECORDERS = _GRID_WORKER | _WINDOW
RELEASERS = _RECORDERS | _DISPATCHER
_DISPATCH = frozenset({By.DISPATCH})
_GOVERNANCE = frozenset({By.GOVERNANCE})
_SYSTEM = frozenset({By.SYSTEM})
_MERGE_GUARD = (guards.require_another_case, guards.require_open_main_case, guards.preserve_danger)
_CHECK_GUARD = (guards.exclude_handlers, guards.check_distance)
_PASS_GUARD = (*_CHECK_GUARD, require_other_reviewer)
_OBJECTION_GUARD = (require_revisable_result,)
_REOPENING_GUARD = (*_OBJECTION_GUARD, guards.require_recent_closing)
_CHECK_LIMIT = "1wd (urgent 4h)"
# It runs only while a returned or recalled case waits for the dispatcher.
_REDIRECT_LIMIT = "4wh (urgent 30min)"
_AMENDABLE: tuple[State, ...] = (*ON_THE_WAY, State.CLOSED, State.MERGED, State.REFUSED)
# Before that nobody knows whether a case concerns others.
_CLASSIFIED: tuple[State, ...] = ON_THE_WAY[2:]
_WITH_LEAD = (State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED)
_ANSWERED = (State.ANSWERED, State.CHECKED, State.AWAITING_CONFERENCE, State.CLOSED, State.ARCHIVED)
_UNSEALED = frozenset(State) - {State.ARCHIVED}

# fmt: off
LOOP: tuple[Row, ...] = (
    # 1 上报 report
    command(None, Step.REPORT, State.REPORTED, _REPORTERS | _SYSTEM,
            guard=(guards.require_known_place, guards.require_past_occurrence),
            evidence=(guards.require_description, guards.require_picture_if_visible),
            emits=events.CaseReported),
    command(None, Step.SETTLE_ON_SPOT, State.CLOSED, _GRID_WORKER,
            guard=(guards.require_known_place, guards.require_past_occurrence, guards.require_small_matter),
            evidence=(guards.require_description, guards.require_photos_before_and_after,
                      guards.require_confirmation), emits=events.CaseSettled),
    fact(None, Step.RESOLUTION_CERTIFIED, State.REPORTED, _GOVERNANCE, emits=events.CaseReported),
    *(command(state, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE, guard=(guards.require_no_followers,),
              emits=events.CaseCancelled) for state in ON_THE_WAY[:2]),
    command(State.CLASSIFIED, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE,
            when=procedure_guards.is_unsigned_or_undecided, guard=(guards.require_no_followers,),
            emits=events.CaseCancelled),
    *(command(state, Step.WITHDRAW, State.CANCELLED, _REPORTER,
              when=procedure_guards.is_undecided_application, emits=events.CaseCancelled)
      for state in _WITH_LEAD[1:]),
    *(timer(state, Step.WITHDRAW, State.CANCELLED, _SYSTEM, when=guards.is_incident,
            emits=events.CaseCancelled) for state in UNRESOLVED[2:]),
    command(State.REPORTED, Step.ASK_REPORTER, State.AWAITING_REPORTER, _DISPATCHER,
            guard=(guards.require_known_reporter,), evidence=(guards.require_text,),
            emits=events.CaseReporterAsked),
    command(State.AWAITING_REPORTER, Step.ANSWER_QUESTION, State.REPORTED, _SPEAKERS, limit="2wd",
            when=guards.awaits_no_papers, evidence=(guards.require_text_or_evidence,),
            emits=events.CaseReporterAnswered),
    timer(State.AWAITING_REPORTER, Step.GIVE_UP, State.CANCELLED, _SYSTEM, when=guards.lapses,
          limit="2wd", emits=events.CaseCancelled),
    timer(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _SYSTEM,
          when=guards.goes_on_unanswered, limit="2wd", emits=events.CaseTriageResumed),
    command(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _DISPATCHER,
            evidence=(guards.require_text,), emits=events.CaseTriageResumed),
    # 一口受理 an application waits 30 days for its papers; the community's own certificate is issued at once
    command(State.REPORTED, Step.NOTIFY_MISSING, State.AWAITING_REPORTER, _WINDOW, when=guards.is_implied,
            emits=events.CaseProceeded),
    command(State.AWAITING_REPORTER, Step.COMPLETE_PAPERS, State.REPORTED, _WINDOW,
            when=guards.is_implied),
    command(State.AWAITING_REPORTER, Step.SEND_PAPERS, State.REPORTED, _REPORTER,
            when=procedure_guards.takes_papers, guard=(guards.check_file_limit,), emits=events.CaseProceeded),
    timer(State.AWAITING_REPORTER, Step.RETURN_TO_WINDOW, State.REPORTED, _SYSTEM,
          when=procedure_guards.awaits_papers_of_the_dead),
    timer(State.REPORTED, Step.RESUME_WAIT, State.AWAITING_REPORTER, _SYSTEM,
          when=procedure_guards.has_its_reporter_back),
    *(command(state, Step.DISCONTINUE, State.CANCELLED, _WINDOW, when=procedure_guards.has_lost_its_applicant,
              emits=events.CaseCancelled) for state in ON_THE_WAY[:2]),
    command(State.REPORTED, Step.ISSUE_CERTIFICATE, State.CLOSED, _WINDOW, when=guards.is_implied,
            emits=events.CaseClosed),
    # 2 分类 classify, 并案 merge, 分件 split, 不予受理 refuse
    *(command(state, Step.MERGE, State.MERGED, _CLASSIFIERS, guard=_MERGE_GUARD, emits=events.CaseMerged)
      for state in UNRESOLVED),
    *(command(state, Step.SPLIT, state, _DISPATCHER, evidence=(guards.require_text,), emits=events.CaseSplit)
      for state in (State.REPORTED, State.CLASSIFIED)),
    command(State.REPORTED, Step.REFUSE, State.REFUSED, _DISPATCHER, emits=events.CaseRefused),
    command(State.REPORTED, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, limit="4wh",
            guard=(guards.require_known_departments,), evidence=(guards.require_known_category,),
            emits=events.CaseClassified),
    # A danger does not wait for its reporter's answer, which can still come afterwards.
    command(State.AWAITING_REPORTER, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, when=guards.is_in_danger,
            guard=(guards.require_known_departments,), evidence=(guards.require_known_category,),
            emits=events.CaseClassified),
    *(command(state, Step.ANSWER_QUESTION, state, _SPEAKERS, when=guards.is_question_open,
              evidence=(guards.require_text_or_evidence,), emits=events.CaseReporterAnswered)
      for state in (State.REPORTED, *UNRESOLVED[2:])),
    fact(State.CLASSIFIED, Step.ORDER_OFFERED, State.CLASSIFIED, _DISPATCH, limit=_REDIRECT_LIMIT),
    fact(State.CLASSIFIED, Step.ORDER_RETURNED, State.CLASSIFIED, _DISPATCH),
    fact(State.CLASSIFIED, Step.ORDER_RECALLED, State.CLASSIFIED, _DISPATCH),
    # 3 处置 handle
    fact(State.CLASSIFIED, Step.ORDER_SIGNED, State.IN_PROGRESS, _DISPATCH, emits=events.CaseStarted),
    fact(State.IN_PROGRESS, Step.ORDER_RETURNED, State.CLASSIFIED, _DISPATCH, emits=events.CaseStopped),
    fact(State.IN_PROGRESS, Step.ORDER_RECALLED, State.CLASSIFIED, _DISPATCH, emits=events.CaseStopped),
    fact(State.IN_PROGRESS, Step.ORDER_EXTENDED, State.IN_PROGRESS, _DISPATCH),
    fact(State.IN_PROGRESS, Step.ORDER_SUSPENDED, State.SUSPENDED, _DISPATCH, emits=events.CaseSuspended),
    fact(State.SUSPENDED, Step.ORDER_RESUMED, State.IN_PROGRESS, _DISPATCH, emits=events.CaseResumed),
    *(command(state, Step.ASK_BY_DEPARTMENT, state, _DEPARTMENT,
              guard=(guards.require_known_reporter,), evidence=(guards.require_text,),
              emits=events.CaseDepartmentAsked) for state in (State.IN_PROGRESS, State.SUSPENDED)),
    # 4 反馈 answer, 核查 check, 回访 return visit, 联席会议 conference
    command(State.REPORTED, Step.MEDIATE_AT_DOOR, State.ANSWERED, _RECORDERS,
            when=guards.is_implied, emits=events.CaseAnswered),
    fact(State.IN_PROGRESS, Step.ORDER_COMPLETED, State.ANSWERED, _DISPATCH, when=guards.needs_check,
         emits=events.CaseAnswered),
    # 书面答复 a written answer has no check; 更改办理方式 change from one way to the other
    fact(State.IN_PROGRESS, Step.ORDER_COMPLETED, State.CHECKED, _DISPATCH,
         when=guards.is_written_to_reporter, emits=events.CaseAnswered),
    fact(State.IN_PROGRESS, Step.ORDER_COMPLETED, State.CLOSED, _DISPATCH,
         when=guards.is_written_to_nobody, emits=events.CaseClosed),
    *in_each(_WITH_LEAD, Step.CHANGE_HANDLING, _DISPATCHER, when=guards.may_be_written,
             evidence=(guards.require_text,), emits=events.CaseHandlingChanged),
    command(State.ANSWERED, Step.CHANGE_HANDLING, State.CHECKED, _DISPATCHER,
            when=guards.may_be_written_to_reporter, guard=(guards.exclude_handlers,),
            evidence=(guards.require_text,), emits=events.CaseAnswered),
    command(State.ANSWERED, Step.CHANGE_HANDLING, State.CLOSED, _DISPATCHER,
            when=guards.may_be_written_to_nobody, guard=(guards.exclude_handlers,),
            evidence=(guards.require_text,), emits=events.CaseClosed),
    command(State.CHECKED, Step.CHANGE_HANDLING, State.ANSWERED, _DISPATCHER, when=guards.is_written,
            evidence=(guards.require_text,), emits=events.CaseAnswered),
    command(State.ANSWERED, Step.PASS_CHECK, State.CHECKED, VERIFIERS, when=guards.has_known_reporter,
            guard=_PASS_GUARD, evidence=(guards.require_photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseChecked, effects=_JUDGING),
    command(State.ANSWERED, Step.PASS_CHECK, State.CLOSED, VERIFIERS, when=guards.is_anonymous,
            guard=_PASS_GUARD, evidence=(guards.require_photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseClosed, effects=_JUDGING),
    command(State.ANSWERED, Step.FAIL_CHECK, State.CLASSIFIED, VERIFIERS, guard=_CHECK_GUARD,
            evidence=(guards.require_photo_if_on_site, guards.require_text), limit=_CHECK_LIMIT,
            emits=events.CaseReworked, effects=_JUDGING),
    command(State.CHECKED, Step.RECORD_ATTEMPT, State.CHECKED, _CALLERS,
            guard=(guards.require_reporter_to_ring, guards.check_attempt_time)),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.CLASSIFIED, _VISITORS, limit="3wd",
            when=guards.is_below_conference, guard=_OBJECTION_GUARD, evidence=(guards.require_text,),
            emits=events.CaseReopened, effects=_JUDGING),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.AWAITING_CONFERENCE, _VISITORS, limit="3wd",
            when=guards.is_due_for_conference, guard=_OBJECTION_GUARD, evidence=(guards.require_text,),
            emits=events.CaseEscalated),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_ADOPTED, State.CLASSIFIED, _GOVERNANCE, limit="10wd",
         emits=events.CaseReopened, effects=_JUDGING),
    # 5 结案 close, 重新办理 reopen
    command(State.CHECKED, Step.RECORD_SATISFIED, State.CLOSED, _VISITORS, limit="3wd",
            evidence=(guards.require_valid_score,), emits=events.CaseClosed),
    command(State.CHECKED, Step.RECORD_UNREACHABLE, State.CLOSED, _CALLERS, limit="3wd",
            guard=(guards.require_enough_attempts,), emits=events.CaseClosed),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_DECLINED, State.CLOSED, _GOVERNANCE, limit="10wd",
         emits=events.CaseClosed),
    command(State.CLOSED, Step.REOPEN, State.CLASSIFIED, _REOPENERS, when=guards.is_below_conference,
            guard=_REOPENING_GUARD, evidence=(guards.require_text,),
            emits=events.CaseReopened, effects=_JUDGING),
    command(State.CLOSED, Step.REOPEN, State.AWAITING_CONFERENCE, _REOPENERS,
            when=guards.is_due_for_conference, guard=_REOPENING_GUARD,
            evidence=(guards.require_text,), emits=events.CaseEscalated),
    timer(State.ANSWERED, Step.REOPEN, State.CLASSIFIED, _SYSTEM, when=guards.is_resumed,
          emits=events.CaseReopened),
    *(timer(state, Step.REOPEN, State.CLASSIFIED, _SYSTEM, when=guards.is_resumed, emits=events.CaseReopened,
            effects=_JUDGING) for state in (State.CHECKED, State.CLOSED)),
    command(State.CLOSED, Step.CORRECT_RATING, State.CLOSED, _REPORTER, when=guards.is_rated,
            guard=(guards.require_resident,), evidence=(guards.require_valid_score,)),
    # 补充佐证 evidence that follows: a video takes longer to arrive than the step that it belongs to
    *(command(state, Step.ADD_EVIDENCE, state, _TAKING_PART, guard=(guards.check_file_limit,),
              evidence=(guards.require_new_file,), offered=guards.has_room_for_file)
      for state in (*ON_THE_WAY, State.CLOSED)),
    # 补充说明 add words, 删除照片 remove a wrong file
    *(command(state, Step.ADD_TEXT, state, _SPEAKERS,
              guard=(guards.check_addition_limit, guards.check_file_limit), evidence=(guards.require_text,),
              emits=events.CaseTextAdded) for state in _AMENDABLE),
    *(command(state, Step.REMOVE_EVIDENCE, state, _REPORTER | _DISPATCHER, when=guards.has_report_files,
              evidence=(guards.require_report_file, guards.require_reason_of_staff))
      for state in (*_AMENDABLE, State.CANCELLED)),
    # 更正答复 say what is wrong in a result, and replace a wrong file
    *(command(state, Step.CORRECT_RESULT, state, _DEPARTMENT, when=procedure_guards.has_plain_result,
              guard=(guards.check_file_limit,), evidence=(guards.require_text,))
      for state in (State.ANSWERED, State.CHECKED)),
    *(command(state, Step.CORRECT_RESULT, state, _DEPARTMENT, when=procedure_guards.has_conclusion,
              guard=(guards.check_file_limit,), evidence=(guards.require_text,), emits=events.CaseProceeded)
      for state in (State.ANSWERED, State.CHECKED)),
    # 更正类别 correct the category; dispatch then corrects the order or replaces it
    *(command(state, Step.CORRECT_CATEGORY, state, _CLASSIFIERS,
              guard=(guards.require_known_departments, guards.require_changed_classification),
              evidence=(guards.require_known_category, guards.require_reason_of_person),
              emits=events.CaseCategoryCorrected) for state in _CLASSIFIED),
    fact(State.CLASSIFIED, Step.ORDER_CORRECTED, State.CLASSIFIED, _DISPATCH),
    fact(State.IN_PROGRESS, Step.ORDER_CORRECTED, State.IN_PROGRESS, _DISPATCH),
    # 撤销并案 undo a merge, 恢复受理 undo a refusal, a lapse or a withdrawal
    command(State.MERGED, Step.UNMERGE, State.REPORTED, _SPEAKERS, evidence=(guards.require_text,),
            emits=events.CaseRestored, offered=guards.is_centre_staff),
    command(State.REFUSED, Step.RESTORE, State.REPORTED, _DISPATCHER, evidence=(guards.require_text,),
            emits=events.CaseRestored),
    command(State.CANCELLED, Step.RESTORE, State.REPORTED, _SPEAKERS, guard=(guards.respect_withdrawal,),
            evidence=(guards.require_text,), emits=events.CaseRestored),
    # 附议 support
    *(command(state, Step.SUPPORT, state, _NEIGHBOURS, guard=(guards.require_public_matter,),
              emits=events.CaseSupported, offered=guards.is_not_following) for state in _CLASSIFIED),
    # 更正地点 correct the place
    *(command(state, Step.CORRECT_PLACE, state, _AT_THE_PLACE,
              guard=(guards.require_known_new_grid, guards.keep_lead_within_place),
              evidence=(guards.require_changed_place, guards.require_text), emits=events.CasePlaceCorrected)
      for state in ON_THE_WAY),
    # 确认危险 confirm a danger, 排除危险 dismiss it
    *(command(state, Step.CONFIRM_DANGER, state, _DISPATCHER, when=guards.is_danger_unconfirmed,
              emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(timer(state, Step.CONFIRM_DANGER, state, _SYSTEM, when=guards.is_danger_unanswered,
            emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(command(state, Step.DISMISS_DANGER, state, _DISPATCHER, when=guards.is_in_danger,
              emits=events.CaseDangerDismissed) for state in UNRESOLVED),
    # 6 归档 archive
    command(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, frozenset({By.ARCHIVIST}),
            when=guards.is_ready_to_archive, evidence=(guards.require_complete_timeline,),
            emits=events.CaseArchived),
    timer(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, _SYSTEM, when=guards.is_reopening_period_over,
          evidence=(guards.require_complete_timeline,), emits=events.CaseArchived),
)
SIDE: tuple[Row, ...] = (
    # 催办 urge and remind
    *in_each(State, Step.URGE, _REPORTERS | _REPORTER | _CENTRE,
             guard=(side_guards.require_somebody_to_urge, side_guards.check_urging_limit),
             emits=events.CaseUrged, offered=side_guards.has_urging_screen),
    *in_each(STILL_OPEN, Step.REMIND, _SYSTEM, emits=events.CaseReminded),
    # 保密 privacy: in every state, because a refused or archived report can still be read
    *in_each(State, Step.REDACT, _DISPATCHER, guard=(side_guards.require_withheld_text,),
             evidence=(guards.require_text,), emits=events.CaseRedacted),
    *in_each(State, Step.LIFT_CONFIDENTIALITY, _REPORTER | _DISPATCHER,
             guard=(side_guards.require_confidential, side_guards.require_liftable_mark),
             emits=events.CaseConfidentialityChanged),
    *in_each(State, Step.RELEASE, _DISPATCHER, when=side_guards.is_releasable,
             emits=events.CaseConfidentialityChanged),
    *in_each(State, Step.MARK_CONFIDENTIAL, _REPORTER | _RECORDERS | _CENTRE | {By.RULE},
             emits=events.CaseConfidentialityChanged, offered=side_guards.is_not_confidential),
    *in_each(State, Step.NAME_ACCUSED, _CENTRE, when=side_guards.has_accused,
             emits=events.CaseConfidentialityChanged),
    # 认定办结时间 rule on the time of a result
    *in_each(_UNSEALED, Step.RULE_ON_RESULT_TIME, _DISPATCHER, when=side_guards.has_time_claim,
             evidence=(guards.require_text,), emits=events.CaseResultTimeRuled),
    # 身边事 public matters
    *in_each(State, Step.WITHDRAW_PICTURE, _REPORTER | RELEASERS, emits=events.CasePictureChanged,
             offered=side_guards.has_released_photo),
    *in_each(State, Step.RELEASE_PICTURE, RELEASERS, guard=(side_guards.require_public_listing,),
             emits=events.CasePictureChanged, offered=side_guards.has_photo),
    *in_each(STILL_OPEN, Step.WITHDRAW_SUPPORT, _NEIGHBOURS, emits=events.CaseFollowingChanged,
             offered=never),
    # 生命危险 dangers
    *in_each(State, Step.STATE_DANGER, _REPORTING_SIDE, guard=(side_guards.require_unanswered,),
             emits=events.CaseDangerStated, offered=never),
    *in_each(UNRESOLVED[:3], Step.ESCALATE_DANGER, _SYSTEM, emits=events.CaseDangerEscalated),
    # 并案 a merged report's outcome, and the limits that it had missed
    *in_each([State.MERGED], Step.ASK_OUTCOME, _SYSTEM, emits=events.CaseOutcomeAsked),
    *in_each([State.MERGED], Step.CONFIRM_OUTCOME, _SPEAKERS, offered=never),
    *in_each(STILL_OPEN - {State.SUSPENDED}, Step.TAKE_OVER_LIMIT, _SYSTEM),
    *in_each(STILL_OPEN - {State.SUSPENDED}, Step.KEEP_MISS, _SYSTEM),
    # 划转 follow a reorganisation, a building or an applicant; note a death or a departure
    *in_each(STILL_OPEN, Step.MOVE, _SYSTEM, emits=events.CaseMoved),
    *in_each(STILL_OPEN, Step.NOTE_ABSENCE, _SYSTEM, emits=events.CaseAbsenceNoted),
)
PROCEDURES: tuple[Row, ...] = (
    # 申请办事 application
    *in_each(UNRESOLVED, Step.SUPPLY_PAPERS, _WINDOW, when=procedure_guards.lacks_papers,
             guard=(guards.check_file_limit,)),
    *in_each((State.REPORTED, *_WITH_LEAD), Step.SEND_PAPERS, _REPORTER, when=procedure_guards.takes_papers,
             guard=(guards.check_file_limit,), emits=events.CaseProceeded),
    *in_each(UNRESOLVED, Step.CHECK_PAPERS, _WINDOW, when=procedure_guards.has_papers_to_check,
             guard=(guards.check_file_limit,)),
    *in_each([State.CLOSED], Step.VOID_CERTIFICATE, _WINDOW, when=procedure_guards.has_valid_certificate,
             evidence=(guards.require_text,), emits=events.CaseProceeded),
    # 人民调解 mediation; a talk at the door is recorded together with the report
    *in_each(_WITH_LEAD, Step.OPEN_MEDIATION, _DEPARTMENT, when=procedure_guards.is_open_dispute,
             emits=events.CaseProceeded),
    *in_each(_WITH_LEAD, Step.RECORD_MEDIATION_MEETING, _DEPARTMENT,
             when=procedure_guards.is_peaceful_mediation, guard=(procedure_guards.require_consent,),
             evidence=(guards.require_text,), emits=events.CaseProceeded,
             offered=procedure_guards.has_all_consents),
    *in_each(_WITH_LEAD, Step.RECORD_MEDIATION_MEETING, _DEPARTMENT,
             when=procedure_guards.is_violent_mediation, evidence=(guards.require_text,)),
    *in_each([State.REPORTED], Step.RECORD_MEDIATION_MEETING, _RECORDERS,
             when=procedure_guards.is_peaceful_meeting, evidence=(guards.require_text,),
             emits=events.CaseProceeded, offered=never),
    # 信访 petition
    *in_each(_WITH_LEAD, Step.ACCEPT_PETITION, _DEPARTMENT | _CENTRE,
             when=procedure_guards.is_unaccepted_petition, emits=events.CaseProceeded),
    *in_each(STILL_OPEN, Step.NAME_PETITION_LEADER, _DEPARTMENT | _CENTRE, when=procedure_guards.is_petition),
    *in_each(_UNSEALED, Step.LINK_PETITION, _CENTRE, when=procedure_guards.is_first_petition),
    *in_each(_ANSWERED, Step.REQUEST_PETITION_REVIEW, _REPORTER | _CENTRE,
             when=procedure_guards.is_reviewable_petition),
    # 作出结论 the lead concludes, or the verifier copies the conclusion from the result
    *in_each(_WITH_LEAD[:2], Step.CONCLUDE, _DEPARTMENT, when=procedure_guards.has_order_to_conclude,
             guard=(guards.check_file_limit,), evidence=(guards.require_text,)),
    *in_each([State.ANSWERED], Step.CONCLUDE, _DEPARTMENT | VERIFIERS,
             when=procedure_guards.lacks_conclusion, guard=(guards.check_file_limit,),
             evidence=(guards.require_text,)),
    *in_each([State.ANSWERED], Step.CONCLUDE, _DEPARTMENT | VERIFIERS,
             when=procedure_guards.has_conclusion, guard=(guards.check_file_limit,),
             evidence=(guards.require_text,), emits=events.CaseProceeded),
    *in_each([State.CHECKED, State.AWAITING_CONFERENCE, State.CLOSED], Step.CONCLUDE, _DEPARTMENT,
             when=procedure_guards.has_correctable_decision, guard=(guards.check_file_limit,),
             evidence=(guards.require_text,), emits=events.CaseProceeded),
)
# fmt: on
TABLE = (*LOOP, *SIDE, *PROCEDURES)

CASE = LifeCycle(TABLE)
transition, roles_of = CASE.transition, CASE.roles_of
