"""The life cycle of a vote as a table: each transition, its roles and its guards. Pure.

Casting a ballot is not a step: it changes no state and adds no entry to the vote's timeline.
"""

from enum import StrEnum
from functools import partial

from chassis import lifecycle
from chassis.lifecycle import LifeCycle, Trigger
from contracts.governance.events import (
    OnlineBallotsDestroyed,
    ResolutionCertified,
    RollRequested,
    VoteAnnounced,
    VoteNoticeCorrected,
    VoteObjectionAnswered,
    VoteResultPublished,
    VoteVoided,
)
from services.governance.vote import election_guards, guards, roll_guards
from services.governance.vote.guards import GuardInput


class State(StrEnum):
    """The state of a vote."""

    DRAFT = "draft"  # 草拟
    STUDIED = "studied"  # 已经党组织研究
    RULE_BOUND = "rule_bound"  # 规则已定
    ROLL_REQUESTED = "roll_requested"  # 名册编制中
    ROLL_PUBLISHED = "roll_published"  # 名册公示中
    ROLL_FROZEN = "roll_frozen"  # 名册已锁定
    NOTICED = "noticed"  # 已公告
    OPEN = "open"  # 投票中
    EXTENDED = "extended"  # 延长投票中
    CLOSED = "closed"  # 投票结束
    COUNTING = "counting"  # 计票中
    FAILED_QUORUM = "failed_quorum"  # 未达法定人数
    PRELIMINARY = "preliminary"  # 初步结果
    PUBLISHED = "published"  # 结果公示中
    CERTIFIED = "certified"  # 已确认通过
    REJECTED = "rejected"  # 已确认未通过
    VOIDED = "voided"  # 已宣告无效


class Step(StrEnum):
    """A command, event or timer action that applies to a vote."""

    DRAFT = "draft"  # 草拟
    BEGIN_ROUND = "begin_round"  # 开始一轮选举
    EDIT = "edit"  # 修改草案
    TAKE_BACK = "take_back"  # 退回上一步
    RECORD_STUDY = "record_study"  # 党组织研究
    BIND_RULE = "bind_rule"  # 确定规则
    REQUEST_ROLL = "request_roll"  # 编制名册
    ROLL_ANSWERED = "roll.answered"  # 名册编成
    OBJECT = "object"  # 提出异议
    ANSWER_OBJECTION = "answer_objection"  # 答复异议
    FREEZE_ROLL = "freeze_roll"  # 锁定名册
    NAME_CANDIDATES = "name_candidates"  # 公布候选人
    GIVE_MANDATE = "give_mandate"  # 登记委托
    REVOKE_MANDATE = "revoke_mandate"  # 撤回委托
    WITHDRAW_CANDIDATE = "withdraw_candidate"  # 候选人退出
    GIVE_NOTICE = "give_notice"  # 公告
    CORRECT_NOTICE = "correct_notice"  # 更正公告
    OPEN = "open"  # 开始投票
    END_ONLINE = "end_online"  # 结束线上投票
    EXTEND = "extend"  # 延长投票
    CLOSE = "close"  # 结束投票
    BEGIN_COUNT = "begin_count"  # 开始计票
    FINISH_COUNT = "finish_count"  # 完成计票
    PUBLISH_RESULT = "publish_result"  # 公示结果
    RECOUNT = "recount"  # 重新计票
    CERTIFY = "certify"  # 确认结果
    ADD_WORK = "add_work"  # 增加交办事项
    VOID = "void"  # 宣告无效


class By(StrEnum):
    """The role in which a step of a vote is taken."""

    COMMITTEE = "committee"  # 居委会, or in an election 居民选举委员会
    CLERK = "clerk"  # 服务中心窗口
    DISPATCHER = "dispatcher"  # 区指导中心调度员
    RESIDENT = "resident"  # 居民
    REGISTRY = "registry"  # 登记服务
    SYSTEM = "system"  # 系统


Row = lifecycle.Row[State, Step, By, GuardInput]
command = partial(Row, Trigger.COMMAND)
fact = partial(Row, Trigger.FACT)
timer = partial(Row, Trigger.TIMER)

_COMMITTEE = frozenset({By.COMMITTEE})
_CLERK = frozenset({By.CLERK})
_DISPATCHER = frozenset({By.DISPATCHER})
_RESIDENT = frozenset({By.RESIDENT})
# The committee and the window record the objections that are made in person.
_OBJECTORS = _RESIDENT | _COMMITTEE | _CLERK
_REGISTRY = frozenset({By.REGISTRY})
_SYSTEM = frozenset({By.SYSTEM})

# fmt: off
TABLE: tuple[Row, ...] = (
    *list[Row](command(state, step, State.DRAFT, _COMMITTEE,
                       guard=(guards.require_repeatable, guards.require_open_if_weighted,
                              guards.require_secret_if_election, election_guards.require_valid_seats,
                              election_guards.require_valid_run_off))
               for state, step in ((None, Step.DRAFT), (State.DRAFT, Step.EDIT))),
    # The election of a whole committee sets each round's rule; a later round has the roll of the first.
    fact(None, Step.BEGIN_ROUND, State.RULE_BOUND, _SYSTEM, when=election_guards.has_own_roll),
    fact(None, Step.BEGIN_ROUND, State.ROLL_FROZEN, _SYSTEM, when=election_guards.shares_roll),
    command(State.DRAFT, Step.RECORD_STUDY, State.STUDIED, _COMMITTEE,
            guard=(guards.require_study_not_in_future,)),
    command(State.DRAFT, Step.BIND_RULE, State.RULE_BOUND, _COMMITTEE,
            guard=(guards.require_study_if_important, guards.require_suitable_rule,
                   guards.require_strict_enough_rule, guards.require_hearing_held)),
    command(State.STUDIED, Step.BIND_RULE, State.RULE_BOUND, _COMMITTEE,
            guard=(guards.require_suitable_rule, guards.require_strict_enough_rule,
                   guards.require_hearing_held)),
    # Until the notice nobody outside relies on a step, so each can be taken back.
    command(State.STUDIED, Step.TAKE_BACK, State.DRAFT, _COMMITTEE),
    command(State.RULE_BOUND, Step.TAKE_BACK, State.STUDIED, _COMMITTEE, when=guards.is_studied),
    command(State.RULE_BOUND, Step.TAKE_BACK, State.DRAFT, _COMMITTEE, when=guards.is_not_studied),
    command(State.ROLL_REQUESTED, Step.TAKE_BACK, State.RULE_BOUND, _COMMITTEE,
            guard=(election_guards.require_not_a_round,)),
    command(State.ROLL_PUBLISHED, Step.TAKE_BACK, State.RULE_BOUND, _COMMITTEE,
            guard=(election_guards.require_not_a_round,)),
    command(State.ROLL_FROZEN, Step.TAKE_BACK, State.ROLL_PUBLISHED, _COMMITTEE,
            when=election_guards.has_own_roll),
    # The roll 名册
    command(State.RULE_BOUND, Step.REQUEST_ROLL, State.ROLL_REQUESTED, _COMMITTEE,
            guard=(roll_guards.require_day_near, roll_guards.require_plausible_day), emits=RollRequested),
    command(State.ROLL_REQUESTED, Step.REQUEST_ROLL, State.ROLL_REQUESTED, _COMMITTEE,
            guard=(roll_guards.require_day_near, roll_guards.require_plausible_day,
                   roll_guards.require_previous_roll_faulty),
            emits=RollRequested),
    command(State.ROLL_PUBLISHED, Step.REQUEST_ROLL, State.ROLL_REQUESTED, _COMMITTEE,
            guard=(roll_guards.require_day_near, roll_guards.require_plausible_day), emits=RollRequested),
    fact(State.ROLL_REQUESTED, Step.ROLL_ANSWERED, State.ROLL_PUBLISHED, _REGISTRY,
         when=roll_guards.is_roll_complete),
    command(State.ROLL_PUBLISHED, Step.OBJECT, State.ROLL_PUBLISHED, _OBJECTORS,
            guard=(roll_guards.require_objection_period_running,), limit="objection days of the rule"),
    command(State.ROLL_PUBLISHED, Step.ANSWER_OBJECTION, State.ROLL_PUBLISHED, _COMMITTEE,
            guard=(guards.require_unanswered,), emits=VoteObjectionAnswered),
    command(State.ROLL_PUBLISHED, Step.FREEZE_ROLL, State.ROLL_FROZEN, _COMMITTEE,
            guard=(guards.require_objections_answered, roll_guards.require_roll_corrected,
                   roll_guards.require_objection_period_over, roll_guards.require_roll_matches_entries,
                   roll_guards.require_enough_for_secrecy),
            limit="objection days of the rule"),
    # A roll that was frozen early is still open to objections, and a justified one leads back to it.
    *list[Row](row for state in (State.ROLL_FROZEN, State.NOTICED) for row in (
        command(state, Step.OBJECT, state, _OBJECTORS, guard=(roll_guards.require_roll_still_open,),
                limit="objection days of the rule, or five"),
        command(state, Step.ANSWER_OBJECTION, State.ROLL_PUBLISHED, _COMMITTEE, when=guards.is_upheld,
                guard=(guards.require_unanswered,), emits=VoteObjectionAnswered),
        command(state, Step.ANSWER_OBJECTION, state, _COMMITTEE, when=guards.is_dismissed,
                guard=(guards.require_unanswered,), emits=VoteObjectionAnswered))),
    # The vote 投票
    command(State.ROLL_FROZEN, Step.NAME_CANDIDATES, State.ROLL_FROZEN, _COMMITTEE,
            guard=(election_guards.require_election,)),
    # The list of mandates is complete when the vote opens, except for those whose ballots are destroyed.
    *list[Row](command(state, Step.GIVE_MANDATE, state, _COMMITTEE | _CLERK,
                       guard=(election_guards.require_candidates_named,))
               for state in (State.ROLL_FROZEN, State.NOTICED)),
    command(State.OPEN, Step.GIVE_MANDATE, State.OPEN, _COMMITTEE | _CLERK, when=guards.has_second_chance),
    *list[Row](command(state, Step.REVOKE_MANDATE, state, _COMMITTEE | _CLERK | _RESIDENT,
                       guard=(election_guards.require_mandate_unused, election_guards.require_polls_not_open))
               for state in (State.ROLL_FROZEN, State.NOTICED, State.OPEN, State.EXTENDED)),
    *list[Row](command(state, Step.WITHDRAW_CANDIDATE, state, _COMMITTEE,
                       guard=(election_guards.require_election,))
               for state in (State.ROLL_FROZEN, State.NOTICED)),
    # Once a round has opened, no single member of its election committee may take a living candidate out.
    *list[Row](row for state in (State.OPEN, State.EXTENDED, State.CLOSED, State.COUNTING, State.PRELIMINARY,
                                 State.PUBLISHED) for row in (
        command(state, Step.WITHDRAW_CANDIDATE, state, _COMMITTEE | _DISPATCHER,
                when=election_guards.is_round, guard=(election_guards.require_district_or_death,)),
        command(state, Step.WITHDRAW_CANDIDATE, state, _COMMITTEE,
                guard=(election_guards.require_election,)))),
    command(State.ROLL_FROZEN, Step.GIVE_NOTICE, State.NOTICED, _COMMITTEE,
            guard=(election_guards.require_candidates_named, guards.require_times_in_order,
                   guards.require_plausible_times, guards.check_polling_times,
                   guards.require_recall_not_delayed,
                   guards.require_timely_notice, roll_guards.require_roll_shown_long_enough),
            limit="notice days and roll days of the rule", emits=VoteAnnounced),
    command(State.NOTICED, Step.CORRECT_NOTICE, State.NOTICED, _COMMITTEE,
            guard=(guards.require_strict_enough_rule, guards.require_hearing_held,
                   guards.require_times_in_order, guards.require_plausible_times,
                   guards.check_polling_times, guards.require_timely_notice,
                   guards.require_recall_not_delayed, roll_guards.require_roll_shown_long_enough),
            limit="notice days and roll days of the rule", emits=VoteNoticeCorrected),
    timer(State.NOTICED, Step.OPEN, State.OPEN, _SYSTEM, when=guards.is_opening_due),
    timer(State.OPEN, Step.END_ONLINE, State.OPEN, _SYSTEM, when=guards.is_online_end_due,
          emits=OnlineBallotsDestroyed),
    timer(State.OPEN, Step.EXTEND, State.EXTENDED, _SYSTEM, when=guards.is_extension_due),
    timer(State.OPEN, Step.CLOSE, State.CLOSED, _SYSTEM, when=guards.is_closing_due),
    timer(State.EXTENDED, Step.CLOSE, State.CLOSED, _SYSTEM, when=guards.is_closing_due),
    # The result 结果
    command(State.CLOSED, Step.BEGIN_COUNT, State.COUNTING, _COMMITTEE),
    command(State.COUNTING, Step.FINISH_COUNT, State.PRELIMINARY, _COMMITTEE, when=guards.has_quorum),
    command(State.COUNTING, Step.FINISH_COUNT, State.FAILED_QUORUM, _COMMITTEE, when=guards.lacks_quorum),
    command(State.PRELIMINARY, Step.PUBLISH_RESULT, State.PUBLISHED, _COMMITTEE, emits=VoteResultPublished),
    command(State.PUBLISHED, Step.OBJECT, State.PUBLISHED, _OBJECTORS,
            guard=(guards.require_publication_running,), limit="publication days of the rule"),
    command(State.PUBLISHED, Step.ANSWER_OBJECTION, State.PUBLISHED, _COMMITTEE,
            guard=(guards.require_unanswered,), emits=VoteObjectionAnswered),
    # A recount opens the slips again: two clerks enter them anew before the count is finished.
    *list[Row](row for state in (State.PRELIMINARY, State.PUBLISHED) for row in (
        command(state, Step.RECOUNT, State.COUNTING, _COMMITTEE, when=guards.has_paper_ballots,
                guard=(guards.require_papers_marked,)),
        command(state, Step.RECOUNT, State.PRELIMINARY, _COMMITTEE, when=guards.has_no_paper_ballots))),
    # Check the publication period after the faults that need a recount, because a recount restarts it.
    command(State.PUBLISHED, Step.CERTIFY, State.CERTIFIED, _COMMITTEE, when=guards.has_passed,
            guard=(guards.require_objections_answered, roll_guards.require_no_late_upheld_objection,
                   guards.require_recounted, guards.require_publication_over,
                   election_guards.require_voiding_period_over),
            limit="publication days of the rule", emits=ResolutionCertified),
    command(State.PUBLISHED, Step.CERTIFY, State.REJECTED, _COMMITTEE, when=guards.has_not_passed,
            guard=(guards.require_objections_answered, roll_guards.require_no_late_upheld_objection,
                   guards.require_recounted, guards.require_publication_over,
                   election_guards.require_voiding_period_over, guards.require_no_work_items),
            limit="publication days of the rule"),
    command(State.CERTIFIED, Step.ADD_WORK, State.CERTIFIED, _COMMITTEE, emits=ResolutionCertified),
    # A committee may void its own vote until it opens, unless it is a recall. The guidance centre always may.
    *list[Row](command(state, Step.VOID, State.VOIDED, _COMMITTEE | _DISPATCHER)
               for state in (State.DRAFT, State.STUDIED, State.RULE_BOUND, State.ROLL_REQUESTED,
                             State.ROLL_PUBLISHED, State.ROLL_FROZEN)),
    command(State.NOTICED, Step.VOID, State.VOIDED, _COMMITTEE | _DISPATCHER, emits=VoteVoided),
    *list[Row](command(state, Step.VOID, State.VOIDED, _DISPATCHER, emits=VoteVoided)
               for state in (State.OPEN, State.EXTENDED, State.CLOSED, State.COUNTING, State.PRELIMINARY,
                             State.PUBLISHED)),
    # A run-off is voided if the result that required it no longer stands.
    fact(State.ROLL_FROZEN, Step.VOID, State.VOIDED, _SYSTEM, when=election_guards.is_outdated),
    *list[Row](fact(state, Step.VOID, State.VOIDED, _SYSTEM, when=election_guards.is_outdated,
                    emits=VoteVoided)
               for state in (State.PRELIMINARY, State.PUBLISHED)),
    # In these states, a restore that could not bring back all secret ballots voids a vote too.
    *list[Row](fact(state, Step.VOID, State.VOIDED, _SYSTEM, emits=VoteVoided)
               for state in (State.NOTICED, State.OPEN, State.EXTENDED, State.CLOSED, State.COUNTING)),
)
# fmt: on

FINAL = frozenset({State.FAILED_QUORUM, State.CERTIFIED, State.REJECTED, State.VOIDED})
# Ballots are accepted in these states between the announced times, which the timer may be late for.
CASTING = frozenset({State.NOTICED, State.OPEN, State.EXTENDED})

VOTE = LifeCycle(TABLE, name="vote")
transition, roles_of = VOTE.transition, VOTE.roles_of
