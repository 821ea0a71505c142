"""Electors, for a community's staff and its election committee."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from flask import Response

from chassis.refusal import Conflict
from contracts.governance.election_queries import GetElection
from contracts.registry.commands import rulings
from contracts.registry.queries.electors import InviteMember, RevealRulings, SearchElectors
from contracts.registry.views.electors import FoundElectors, MemberInvitation, RulingList
from contracts.vocabulary import Role
from gateway.app_services import PASSWORD_TIMEOUT_S, public_url, send_query
from gateway.auth.access import DISPATCHER, RESIDENT, only
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("electors", "Who may vote in a community, and the election committee's rulings on it.")

_ORGANISERS = only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK, Role.DISPATCHER)
_ELECTION = "/elections/<uuid:election_id>"
_RULINGS = f"{_ELECTION}/rulings"
_RULING_PROBLEMS = ("not_found", "conflict", "key_reused", *WORDS)
# The states of a round whose roll can still be compiled again, or no longer matters.
_ROLL_OPEN = frozenset({"draft", "studied", "rule_bound", "roll_requested", "roll_published", "voided"})


def _require_open_roll(params: Mapping[str, Any]) -> dict[str, Any]:
    """Ask governance whether the roll can still change. Raises: Conflict if it is frozen."""
    rounds = send_query(GetElection(election_id=params["election_id"])).rounds
    if any(each.state not in _ROLL_OPEN for each in rounds):
        raise Conflict("the roll is frozen; to change it, the vote must be voided and called again")
    return {}


routes.command(
    f"{_RULINGS}/additions",
    rulings.AddElector,
    RESIDENT,
    makes="ruling",
    status=201,
    work_out=_require_open_roll,
    problems=_RULING_PROBLEMS,
    example={
        "ground": "hukou",
        "name": "李晓明",
        "id_number": "990303197001010010",
        "reason": "已查验户口簿，本人申请在本社区参加选举。",
    },
)
routes.command(
    f"{_RULINGS}/removals",
    rulings.StrikeElector,
    RESIDENT,
    makes="ruling",
    status=201,
    work_out=_require_open_roll,
    problems=_RULING_PROBLEMS,
    example={
        "person_id": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11",
        "ground": "votes_elsewhere",
        "reason": "本人书面声明在户籍地参加选举。",
    },
)
routes.command(
    f"{_RULINGS}/<uuid:ruling_id>/revocation",
    rulings.RevokeRuling,
    RESIDENT,
    work_out=_require_open_roll,
    problems=_RULING_PROBLEMS,
    example={"reason": "登记错了人。"},
)


@routes.view(
    "POST",
    "/electors/search",
    _ORGANISERS,
    body=body_of(SearchElectors),
    answer=FoundElectors,
    keyed=False,
    problems=("not_found",),
    example={"community": "c01", "q": "王小花"},
)
def search_electors(body: dict[str, Any]) -> Response:
    """Find adults who may vote in a community by a part of their name or address.

    The community's staff, its election committee and the district centre may send this request. The access is
    logged for each person found, once a day.
    """
    return answer(send_query(SearchElectors(**body)))


@routes.view(
    "POST",
    f"{_RULINGS}/names",
    _ORGANISERS,
    body=body_of(RevealRulings, without=("election_id",)),
    answer=RulingList,
    keyed=False,
    problems=("not_found",),
    example={"roll_id": "5a0c8f2e-6d0b-4f52-9d35-1c7a9e6b2f10"},
)
def reveal_rulings(body: dict[str, Any], election_id: UUID) -> Response:
    """Return the rulings on an election's roll with full names, and whether a roll reflects them all.

    The access is logged for each person, once a day.
    """
    return answer(send_query(RevealRulings(election_id=election_id, **body)))


@routes.view(
    "POST",
    f"{_ELECTION}/committee/<uuid:person_id>/invitations",
    DISPATCHER,
    answer=MemberInvitation,
    status=201,
    keyed=False,
    problems=("not_found",),
)
def invite_member(election_id: UUID, person_id: UUID) -> Response:
    """Invite a member of an election committee to set a password, which works while they are a member.

    A second invitation revokes the first, its password and all of the member's sessions.
    """
    query = InviteMember(election_id=election_id, person_id=person_id, site=public_url())
    return answer(send_query(query, timeout_s=PASSWORD_TIMEOUT_S), status=201)
