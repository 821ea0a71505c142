"""罢免: a recall names its member, and is put to those who elected them (居委会组织法, article 20). Pure."""

from collections.abc import Collection
from typing import Any
from uuid import UUID

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.governance.commands.votes import RecallFacts, VoteContent
from contracts.governance.views.rules import Subject
from contracts.registry.views.committees import OfficeHolder
from contracts.vocabulary import RollKind
from services.governance.errors import UnsuitableRule
from services.governance.vote.recalled import Recalled, refuse_own_recall
from services.governance.vote.roll_guards import MIN_ELECTORS


def find_member(command: VoteContent) -> OfficeHolder | None:
    """Return the member in office whom a draft names, if any."""
    members = _get_facts(command).members
    return next((each for each in members if each.is_serving and each.person_id == command.recalls), None)


def list_elections(command: VoteContent) -> set[UUID]:
    """Return the ids of the elections that chose the member to be recalled.

    If the draft names nobody, return those of all members in office, or none if the committee was not elected
    in this system.
    """
    if member := find_member(command):
        return {member.election_id}
    members = _get_facts(command).members
    is_elected_here = any(not each.is_by_election for each in members)
    return {each.election_id for each in members if each.is_serving and is_elected_here}


def validate_recall(
    command: VoteContent, principal: Principal, *, community: str, forms: Collection[RollKind | None]
) -> dict[str, Any]:
    """Validate the parts of a draft that concern a recall, and return them as fields of the vote.

    `forms` are the kinds of roll that the recall may use; empty allows any. A recall that names nobody ends
    no post.

    Raises: Forbidden, Invalid, UnsuitableRule.
    """
    if command.subject is not Subject.RECALL:
        if command.recalls:
            raise Invalid(field="recalls", reason="not_one_of_these")
        return {"recalled": None, "representatives": ()}
    member = find_member(command)
    fields = {"recalled": None, "representatives": _list_representatives(command)}
    if member is None and command.recalls:
        raise Invalid("choose the member to be recalled from those in office", field="recalls")
    if forms and command.roll_kind not in forms:
        raise UnsuitableRule(
            "a recall is put to those who elected the member; choose the form of that election",
            field="roll_kind",
        )
    if member is None:
        return fields
    if command.place != community:
        raise Invalid("a recall is put to the whole community", field="place")
    recalled = Recalled(
        election_id=member.election_id, person_id=member.person_id, account_id=member.account_id
    )
    refuse_own_recall(recalled, principal)
    # The title is on every ballot and in the signed result, so nobody can be voted out under another name.
    return fields | {"recalled": recalled, "title": f"罢免居民委员会成员{member.name}"}


def _list_representatives(command: VoteContent) -> tuple[UUID, ...]:
    """Return the electors of a recall by representatives, and nobody for any other form. Raises: Invalid."""
    if command.roll_kind is not RollKind.REPRESENTATIVES:
        return ()
    found = _get_facts(command).representatives
    if len(found) < MIN_ELECTORS:
        raise Invalid(
            "fewer than ten representatives are registered; complete their register", field="roll_kind"
        )
    return found


def _get_facts(command: VoteContent) -> RecallFacts:
    return command.found_for_recall or RecallFacts(members=(), representatives=())
