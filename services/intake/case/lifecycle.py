"""The life cycle of a case as a table: each transition, its permitted roles and its guards. Pure.

The rows follow the order of the six steps 六步闭环.
"""

from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.intake import events
from services.intake.case import guards
from services.intake.case.guards import GuardInput
from services.intake.case.states import ON_THE_WAY, UNRESOLVED, VERIFIERS, By, State, Step

Row = lifecycle.Row[State, Step, By, GuardInput]
command = partial(Row, Trigger.COMMAND)
fact = partial(Row, Trigger.FACT)  # an event of another service
timer = partial(Row, Trigger.TIMER)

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
_AT_THE_PLACE = frozenset({By.GRID_WORKER, By.DISPATCHER})
# The procedure says which of these act in a case (`four_eyes.py`).
_CALLERS = frozenset({By.CLERK, By.DISPATCHER, By.INSPECTOR})
_VISITORS = _CALLERS | _REPORTER
_REOPENERS = frozenset({By.REPORTER, By.INSPECTOR})
_TAKING_PART = frozenset({By.REPORTER, By.GRID_WORKER, By.CLERK, By.DISPATCHER, By.DEPARTMENT})
_DISPATCH = frozenset({By.DISPATCH})
_GOVERNANCE = frozenset({By.GOVERNANCE})
_SYSTEM = frozenset({By.SYSTEM})
_MERGE_GUARD = (guards.another_case, guards.master_open, guards.danger_preserved)
_CHECK_GUARD = (guards.not_the_handler, guards.within_reach)
_CHECK_LIMIT = "1wd (urgent 4h)"
# It runs only while a returned or recalled case waits for the dispatcher.
_REDIRECT_LIMIT = "4wh (urgent 30min)"
_AMENDABLE: tuple[State, ...] = (*ON_THE_WAY, State.CLOSED, State.MERGED, State.REFUSED)
# Before that nobody knows whether a case concerns others.
_CLASSIFIED: tuple[State, ...] = ON_THE_WAY[2:]

# fmt: off
TABLE: tuple[Row, ...] = (
    # 1 上报 report
    command(None, Step.REPORT, State.REPORTED, _REPORTERS | _SYSTEM,
            guard=(guards.place_known, guards.not_in_future),
            evidence=(guards.matter_described, guards.picture_if_visible), emits=events.CaseReported),
    command(None, Step.SETTLE_ON_SPOT, State.CLOSED, _GRID_WORKER,
            guard=(guards.place_known, guards.not_in_future, guards.category_known, guards.small_matter),
            evidence=(guards.matter_described, guards.photos_before_and_after, guards.resident_confirmed),
            emits=events.CaseSettled),
    fact(None, Step.RESOLUTION_CERTIFIED, State.REPORTED, _GOVERNANCE, emits=events.CaseReported),
    *(command(state, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE, guard=(guards.nobody_follows,),
              emits=events.CaseCancelled) for state in ON_THE_WAY[:2]),
    command(State.CLASSIFIED, Step.WITHDRAW, State.CANCELLED, _REPORTING_SIDE, when=guards.unsigned,
            guard=(guards.nobody_follows,), emits=events.CaseCancelled),
    *(timer(state, Step.WITHDRAW, State.CANCELLED, _SYSTEM, when=guards.incident_called_off,
            emits=events.CaseCancelled) for state in UNRESOLVED[2:]),
    command(State.REPORTED, Step.ASK_REPORTER, State.AWAITING_REPORTER, _DISPATCHER,
            guard=(guards.reporter_to_ask,), evidence=(guards.text_length,), emits=events.CaseReporterAsked),
    command(State.AWAITING_REPORTER, Step.ANSWER_QUESTION, State.REPORTED, _SPEAKERS, limit="2wd",
            when=guards.awaits_no_papers, evidence=(guards.text_or_evidence,),
            emits=events.CaseReporterAnswered),
    timer(State.AWAITING_REPORTER, Step.GIVE_UP, State.CANCELLED, _SYSTEM, when=guards.lapses,
          limit="2wd", emits=events.CaseCancelled),
    timer(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _SYSTEM,
          when=guards.goes_on_unanswered, limit="2wd", emits=events.CaseTriageResumed),
    command(State.AWAITING_REPORTER, Step.RESUME_TRIAGE, State.REPORTED, _DISPATCHER,
            evidence=(guards.text_length,), emits=events.CaseTriageResumed),
    # 一口受理 an application waits 30 days for its papers; the community's own certificate is issued at once
    command(State.REPORTED, Step.NOTIFY_MISSING, State.AWAITING_REPORTER, _WINDOW, when=guards.papers_checked,
            emits=events.CaseProceeded),
    command(State.AWAITING_REPORTER, Step.COMPLETE_PAPERS, State.REPORTED, _WINDOW,
            when=guards.papers_checked),
    command(State.REPORTED, Step.ISSUE_CERTIFICATE, State.CLOSED, _WINDOW, when=guards.papers_checked,
            emits=events.CaseClosed),
    # 2 分类 classify, 并案 merge, 分件 split, 不予受理 refuse
    *(command(state, Step.MERGE, State.MERGED, _CLASSIFIERS, guard=_MERGE_GUARD, emits=events.CaseMerged)
      for state in UNRESOLVED),
    *(command(state, Step.SPLIT, state, _DISPATCHER, evidence=(guards.text_length,), emits=events.CaseSplit)
      for state in (State.REPORTED, State.CLASSIFIED)),
    command(State.REPORTED, Step.REFUSE, State.REFUSED, _DISPATCHER, emits=events.CaseRefused),
    command(State.REPORTED, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, limit="4wh",
            guard=(guards.departments_known,), evidence=(guards.category_known,),
            emits=events.CaseClassified),
    # A danger does not wait for its reporter's answer, which can still come afterwards.
    command(State.AWAITING_REPORTER, Step.CLASSIFY, State.CLASSIFIED, _CLASSIFIERS, when=guards.in_danger,
            guard=(guards.departments_known,), evidence=(guards.category_known,),
            emits=events.CaseClassified),
    *(command(state, Step.ANSWER_QUESTION, state, _SPEAKERS, when=guards.question_open,
              evidence=(guards.text_or_evidence,), emits=events.CaseReporterAnswered)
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
    *(command(state, Step.ASK_BY_DEPARTMENT, state, frozenset({By.DEPARTMENT}),
              guard=(guards.reporter_to_ask,), evidence=(guards.text_length,),
              emits=events.CaseDepartmentAsked) for state in (State.IN_PROGRESS, State.SUSPENDED)),
    # 4 反馈 answer, 核查 check, 回访 return visit, 联席会议 conference
    command(State.REPORTED, Step.MEDIATE_AT_DOOR, State.ANSWERED, _GRID_WORKER | {By.CLERK},
            when=guards.agreed_at_once, emits=events.CaseAnswered),
    fact(State.IN_PROGRESS, Step.ORDER_COMPLETED, State.ANSWERED, _DISPATCH, emits=events.CaseAnswered),
    command(State.ANSWERED, Step.PASS_CHECK, State.CHECKED, VERIFIERS, when=guards.reporter_known,
            guard=_CHECK_GUARD, evidence=(guards.photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseChecked),
    command(State.ANSWERED, Step.PASS_CHECK, State.CLOSED, VERIFIERS, when=guards.anonymous,
            guard=_CHECK_GUARD, evidence=(guards.photo_if_visible,), limit=_CHECK_LIMIT,
            emits=events.CaseClosed),
    command(State.ANSWERED, Step.FAIL_CHECK, State.CLASSIFIED, VERIFIERS, guard=_CHECK_GUARD,
            evidence=(guards.photo_if_on_site, guards.text_length), limit=_CHECK_LIMIT,
            emits=events.CaseReworked),
    command(State.CHECKED, Step.RECORD_ATTEMPT, State.CHECKED, _CALLERS,
            guard=(guards.not_in_future, guards.since_the_check)),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.CLASSIFIED, _VISITORS, limit="3wd",
            when=guards.below_the_conference, evidence=(guards.text_length,), emits=events.CaseReopened),
    command(State.CHECKED, Step.RECORD_DISSATISFIED, State.AWAITING_CONFERENCE, _VISITORS, limit="3wd",
            when=guards.due_for_the_conference, evidence=(guards.text_length,), emits=events.CaseEscalated),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_ADOPTED, State.CLASSIFIED, _GOVERNANCE, limit="10wd",
         emits=events.CaseReopened),
    # 5 结案 close, 重新办理 reopen
    command(State.CHECKED, Step.RECORD_SATISFIED, State.CLOSED, _VISITORS, limit="3wd",
            evidence=(guards.valid_score,), emits=events.CaseClosed),
    command(State.CHECKED, Step.RECORD_UNREACHABLE, State.CLOSED, _CALLERS, limit="3wd",
            guard=(guards.enough_attempts,), emits=events.CaseClosed),
    fact(State.AWAITING_CONFERENCE, Step.RESOLUTION_DECLINED, State.CLOSED, _GOVERNANCE, limit="10wd",
         emits=events.CaseClosed),
    command(State.CLOSED, Step.REOPEN, State.CLASSIFIED, _REOPENERS, when=guards.below_the_conference,
            guard=(guards.closed_recently,), evidence=(guards.text_length,), emits=events.CaseReopened),
    command(State.CLOSED, Step.REOPEN, State.AWAITING_CONFERENCE, _REOPENERS,
            when=guards.due_for_the_conference, guard=(guards.closed_recently,),
            evidence=(guards.text_length,), emits=events.CaseEscalated),
    command(State.CLOSED, Step.CORRECT_RATING, State.CLOSED, _REPORTER, when=guards.rated,
            guard=(guards.by_a_resident,), evidence=(guards.valid_score,)),
    # 补充佐证 evidence that follows: a video takes longer to arrive than the step that it belongs to
    *(command(state, Step.ADD_EVIDENCE, state, _TAKING_PART, guard=(guards.within_file_limit,),
              evidence=(guards.new_file,)) for state in (*ON_THE_WAY, State.CLOSED)),
    # 补充说明 add words, 删除照片 remove a wrong file
    *(command(state, Step.ADD_TEXT, state, _SPEAKERS,
              guard=(guards.within_addition_limit, guards.within_file_limit), evidence=(guards.text_length,),
              emits=events.CaseTextAdded) for state in _AMENDABLE),
    *(command(state, Step.REMOVE_EVIDENCE, state, _REPORTER | _DISPATCHER, when=guards.has_report_files,
              evidence=(guards.report_file_named, guards.reason_if_staff))
      for state in (*_AMENDABLE, State.CANCELLED)),
    # 更正答复 say what is wrong in a result, and replace a wrong file
    *(command(state, Step.CORRECT_RESULT, state, frozenset({By.DEPARTMENT}),
              guard=(guards.within_file_limit,), evidence=(guards.text_length,))
      for state in (State.ANSWERED, State.CHECKED)),
    # 更正类别 correct the category; dispatch then corrects the order or replaces it
    *(command(state, Step.CORRECT_CATEGORY, state, _CLASSIFIERS,
              guard=(guards.departments_known, guards.classification_changed),
              evidence=(guards.category_known, guards.reason_unless_by_rule),
              emits=events.CaseCategoryCorrected) for state in _CLASSIFIED),
    fact(State.CLASSIFIED, Step.ORDER_CORRECTED, State.CLASSIFIED, _DISPATCH),
    fact(State.IN_PROGRESS, Step.ORDER_CORRECTED, State.IN_PROGRESS, _DISPATCH),
    # 撤销并案 undo a merge, 恢复受理 undo a refusal, a lapse or a withdrawal
    command(State.MERGED, Step.UNMERGE, State.REPORTED, _SPEAKERS, evidence=(guards.text_length,),
            emits=events.CaseRestored),
    command(State.REFUSED, Step.RESTORE, State.REPORTED, _DISPATCHER, evidence=(guards.text_length,),
            emits=events.CaseRestored),
    command(State.CANCELLED, Step.RESTORE, State.REPORTED, _SPEAKERS, guard=(guards.withdrawal_respected,),
            evidence=(guards.text_length,), emits=events.CaseRestored),
    # 附议 support
    *(command(state, Step.SUPPORT, state, _NEIGHBOURS, guard=(guards.public_matter,),
              emits=events.CaseSupported) for state in _CLASSIFIED),
    # 更正地点 correct the place
    *(command(state, Step.CORRECT_PLACE, state, _AT_THE_PLACE, guard=(guards.new_grid_known,),
              evidence=(guards.place_changed, guards.text_length), emits=events.CasePlaceCorrected)
      for state in ON_THE_WAY),
    # 确认危险 confirm a danger, 排除危险 dismiss it
    *(command(state, Step.CONFIRM_DANGER, state, _DISPATCHER, when=guards.danger_unconfirmed,
              emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(timer(state, Step.CONFIRM_DANGER, state, _SYSTEM, when=guards.danger_unanswered,
            emits=events.CaseDangerConfirmed) for state in UNRESOLVED),
    *(command(state, Step.DISMISS_DANGER, state, _DISPATCHER, when=guards.in_danger,
              emits=events.CaseDangerDismissed) for state in UNRESOLVED),
    # 6 归档 archive
    command(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, frozenset({By.ARCHIVIST}),
            when=guards.ready_to_archive, evidence=(guards.timeline_complete,), emits=events.CaseArchived),
    timer(State.CLOSED, Step.ARCHIVE, State.ARCHIVED, _SYSTEM, when=guards.reopening_period_over,
          evidence=(guards.timeline_complete,), emits=events.CaseArchived),
)
# fmt: on

CASE = LifeCycle(TABLE)
transition, roles_of = CASE.transition, CASE.roles_of
