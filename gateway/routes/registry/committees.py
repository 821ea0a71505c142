"""Residents' committees in office: posts, invitations and handovers; and supervisory committees."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from flask import Response

from contracts.governance.queries import GetAssembly, GetRepresentatives
from contracts.governance.views.assemblies import AssemblyState, Seat
from contracts.registry.commands import committees as commands
from contracts.registry.queries import committees as queries
from contracts.registry.queries.electors import DescribeElectors
from contracts.registry.views.committees import ChoosingAssembly, OfficeInvitation
from contracts.vocabulary import Role
from gateway.app_services import PASSWORD_TIMEOUT_S, app_services, principal, public_url, send_query
from gateway.auth.access import DISPATCHER, only
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("committees", "Residents' committees in office, their handovers, and supervisory committees.")

_TERM = "/elections/<uuid:election_id>/term"
_POST = f"{_TERM}/posts/<uuid:person_id>"
_STAFF = (Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_ENDED = (AssemblyState.CLOSED, AssemblyState.PUBLISHED, AssemblyState.CERTIFIED)


def _find_choice(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the assembly that chose a supervisory committee, and the persons."""
    assembly = send_query(GetAssembly(assembly_id=params["assembly_id"]))
    found = ChoosingAssembly(
        community=assembly.community,
        held_at=assembly.opened_at or assembly.held_at,
        has_passed=assembly.state in _ENDED and any(each.passed for each in assembly.agenda),
        is_certified=assembly.state is AssemblyState.CERTIFIED,
        on_committee=_fetch_registered_committee() if principal().has(Role.COMMITTEE) else (),
    )
    persons = DescribeElectors(community=assembly.community, person_ids=tuple(params["members"]))
    return {"found_assembly": found, "found_persons": send_query(persons)}


def _fetch_registered_committee() -> tuple[UUID, ...]:
    """Return the members of the caller's committee from registry.

    Governance may not know them, since they may have been elected outside this system.
    """
    members = send_query(GetRepresentatives()).members
    return tuple(each.person_id for each in members if each.seat is Seat.COMMITTEE or each.on_committee)


routes.query("/committee-terms", queries.ListTerms, only(*_STAFF))
routes.query(
    "/me/offices",
    queries.GetOwnOffices,
    only(Role.RESIDENT, Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER, Role.DEPARTMENT),
)
routes.query(_TERM, queries.GetTerm, only(*_STAFF, Role.RESIDENT), problems=("not_found",))


@routes.view(
    "POST",
    f"{_POST}/invitations",
    only(Role.RESIDENT, Role.DISPATCHER),
    answer=OfficeInvitation,
    status=201,
    keyed=False,
    problems=("not_found", "account_closed"),
)
def issue_office_invitation(election_id: UUID, person_id: UUID) -> Response:
    """Issue the invitation to an election winner's committee account.

    The invitation is recorded, and replaces earlier invitations. Winners may collect their own invitation.
    Until the account is in use, the district may print the invitation as a letter, and so may the election
    committee for 30 days. For 30 days after a letter, the winner may collect a new invitation to take the
    account back.
    """
    query = queries.IssueOfficeInvitation(election_id=election_id, person_id=person_id, site=public_url())
    invitation = send_query(query, timeout_s=PASSWORD_TIMEOUT_S)
    app_services().sessions.revoke_staff(str(invitation.account_id))
    return answer(invitation, status=201)


routes.command(
    f"{_POST}/end",
    commands.EndPost,
    DISPATCHER,
    problems=("not_found", "conflict", *WORDS),
    example={"reason": "本人辞职"},
)
routes.command(
    f"{_POST}/end/decision",
    commands.DecideEndOfPost,
    only(Role.DISPATCHER, Role.INSPECTOR, Role.RESIDENT, Role.COMMITTEE),
    problems=("not_found", "conflict"),
    example={"confirmed": True},
)
routes.command(
    f"{_TERM}/handover",
    commands.RecordHandoverItem,
    only(Role.COMMITTEE, Role.RESIDENT),
    problems=("not_found", *WORDS),
    example={"subject": "seal", "received": True, "note": "公章、财务章各一枚"},
)
routes.command(
    "/assemblies/<uuid:assembly_id>/supervisors",
    commands.RecordSupervisors,
    only(Role.COMMITTEE, Role.DISPATCHER),
    work_out=_find_choice,
    problems=("not_found", "conflict"),
    example={"members": [f"0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a1{each}" for each in "123"]},
)
routes.command(
    "/committee-terms/supervisors/decision",
    commands.DecideSupervisors,
    only(Role.DISPATCHER, Role.INSPECTOR),
    problems=("conflict",),
    example={"community": "c02", "confirmed": True},
)
