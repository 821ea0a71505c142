"""并案 and 附议: duplicate reports are merged, and their reporters support the main case. Pure."""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal, require_account_id
from chassis.refusal import Invalid, NotFound
from contracts.intake.commands.cases import MergeCase, SupportCase
from services.intake.case.access.disclosure import is_kept_from_session
from services.intake.case.lifecycle.advancing import Outcome, advance, describe_limit_end
from services.intake.case.lifecycle.guard_input import MainCase
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN, UNRESOLVED, Step
from services.intake.case.steps.screening import mark_as_read


class Supporter(msgspec.Struct, frozen=True, kw_only=True):
    """A person who follows a case that somebody else reported.

    `from_case` is the supporter's own case, which was merged into the followed case. If the supporter joined
    directly, `from_case` is the followed case itself. Somebody who is not `affected` only follows, and is not
    counted.
    """

    account_id: UUID
    since: datetime
    from_case: UUID
    affected: bool = True


Supporters = tuple[Supporter, ...]


class MergeOutcome(NamedTuple):
    """The merged case, and all supporters of its main case."""

    decided: Outcome
    supporters: Supporters


class SupportedCase(NamedTuple):
    """A case with its current supporters."""

    case: Case
    supporters: Supporters

    def entry_of(self, account: UUID | None) -> Supporter | None:
        """Return an account's entry among the supporters, if it has one."""
        return next((each for each in self.supporters if each.account_id == account), None)


def merge(
    merged: SupportedCase,
    master: SupportedCase | None,
    command: MergeCase,
    principal: Principal,
    *,
    now: datetime,
) -> MergeOutcome:
    """并案: merge a case into a main case.

    The reporter and the supporters of the merged case become supporters of the main case.
    """
    case = merged.case
    actor = authorize_actor(case, Step.MERGE, principal, command.expected_version, now=now)
    main = MainCase(
        is_open=master is not None and master.case.state in STILL_OPEN,
        is_same_case=command.master_id == case.case_id,
        covers_danger=master is not None and _covers_danger(master.case, case),
    )
    row = check_step(case, Step.MERGE, actor, request=main)
    assert master is not None, "a case is merged into an open main case only"
    is_alike = case.restriction == master.case.restriction
    if (case.is_complaint or master.case.is_complaint) and not is_alike:
        raise Invalid("a complaint about staff is merged only with another about the same people")
    has_application = any(each.proceeding and each.proceeding.application for each in (case, master.case))
    if has_application and case.report.reporter_id != master.case.report.reporter_id:
        raise Invalid("each applicant gets a decision of their own; leave these cases apart")
    if not set(case.recused) <= set(master.case.recused):
        raise Invalid("a review is merged only with another review of the same departments' answers")
    is_repair = master.case.classification.category is not None and not master.case.restriction.is_private
    outcome = advance(
        case,
        row,
        actor,
        changes={"master_id": command.master_id, "aside_at": now} | (mark_as_read(case) if is_repair else {}),
        detail={"master_id": str(command.master_id), "master": master.case.number}
        | describe_limit_end(case, now),
        event_fields={"master_id": command.master_id},
    )
    return MergeOutcome(outcome, _combine_supporters(master, _list_new_supporters(merged, now), now=now))


def _covers_danger(master: Case, case: Case) -> bool:
    """Return whether a main case is at least as sure to get a rescuer as the case that is merged into it."""
    is_as_sure = master.certain >= case.certain and master.danger_denied <= case.danger_denied
    return master.holds_danger and master.state in UNRESOLVED and is_as_sure


def _list_new_supporters(merged: SupportedCase, now: datetime) -> Supporters:
    """Return the reporter and supporters of a merged case, as supporters for the main case."""
    reporter_id = merged.case.report.reporter_id
    if reporter_id is None:
        return merged.supporters
    own = Supporter(account_id=reporter_id, since=now, from_case=merged.case.case_id)
    return (own, *merged.supporters)


def _combine_supporters(master: SupportedCase, added: Iterable[Supporter], *, now: datetime) -> Supporters:
    """Return the main case's supporters plus `added`, without duplicates or the main case's reporter."""
    by_account = {each.account_id: each for each in master.supporters}
    for each in added:
        known = by_account.get(each.account_id)
        if each.account_id != master.case.report.reporter_id and (
            known is None or each.affected > known.affected
        ):
            by_account[each.account_id] = msgspec.structs.replace(each, since=now)
    return tuple(by_account.values())


def list_remaining_supporters(
    master: SupportedCase, merged: Iterable[SupportedCase], *, now: datetime
) -> Supporters:
    """Return who supports a main case directly, or through the reports that are still `merged` into it."""
    direct = tuple(each for each in master.supporters if each.from_case == master.case.case_id)
    through = (each for report in merged for each in _list_new_supporters(report, now))
    since = {each.account_id: each.since for each in master.supporters}
    return tuple(
        msgspec.structs.replace(each, since=since.get(each.account_id, now))
        for each in _combine_supporters(SupportedCase(master.case, direct), through, now=now)
    )


def support(
    joined: SupportedCase, command: SupportCase, principal: Principal, *, now: datetime
) -> MergeOutcome | None:
    """附议: add the caller as a supporter; None if they are the reporter or already a supporter."""
    case = joined.case
    if is_kept_from_session(principal, case):
        raise NotFound
    actor = authorize_actor(case, Step.SUPPORT, principal, command.expected_version, now=now)
    row = check_step(case, Step.SUPPORT, actor)
    account = require_account_id(principal)
    own = joined.entry_of(account)
    if account == case.report.reporter_id or (own is not None and own.affected):
        return None
    new = Supporter(account_id=account, since=now, from_case=case.case_id)
    outcome = advance(case, row, actor, event_fields={"supporter_id": account})
    return MergeOutcome(outcome, (*(each for each in joined.supporters if each != own), new))
