"""Asks the register who shares a household among the people of an election."""

from collections.abc import Iterable, Mapping
from typing import Any
from uuid import UUID

from msgspec.structs import replace

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.governance.election_queries import GetElectionDesk
from contracts.governance.views.committee_elections import ElectionDesk
from contracts.registry.queries.electors import FindHousemates
from contracts.registry.views.electors import Housemates
from contracts.vocabulary import Role
from gateway.app_services import TIMEOUT_S, principal, send_query

_DESK_TIMEOUT_S = 2.0


def add_to_desk(desk: ElectionDesk) -> ElectionDesk:
    """Add the housemates to an election's desk. The count goes on without them while registry is down."""
    try:
        return replace(desk, housemates=_find(desk, timeout_s=_DESK_TIMEOUT_S))
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return desk


def work_out(params: Mapping[str, Any]) -> dict[str, Any]:
    """Look up the housemates for a command, with any candidates or members that it names."""
    desk = send_query(GetElectionDesk(election_id=params["election_id"]))
    candidates = (each.person_id for each in params.get("candidates", ()))
    return {"found_housemates": _find(desk, candidates=candidates, members=params.get("members", ()))}


def _find(
    desk: ElectionDesk,
    *,
    candidates: Iterable[UUID] = (),
    members: Iterable[UUID] = (),
    timeout_s: float = TIMEOUT_S,
) -> tuple[Housemates, ...]:
    """Return the housemates if the caller is on the election committee or is district staff."""
    persons = (*(each.person_id for each in desk.contenders or ()), *candidates)
    if not persons or not (desk.presides or principal().has(Role.DISPATCHER)):
        return ()
    query = FindHousemates(
        community=desk.community,
        person_ids=persons,
        others=(*(each.person_id for each in desk.seats), *members),
        with_committee=desk.is_by_election,
    )
    return send_query(query, timeout_s=timeout_s)
