"""Changes of cases, orders and decisions, and the recipients of each.

A change only has ids. Recipients read the rest from the API, which checks what they may see.
"""

from contextlib import suppress
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.envelope import split
from contracts.procedures import Restriction
from contracts.vocabulary import Role

_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_COMMUNITY = (Role.CLERK, Role.COMMITTEE)


class Change(msgspec.Struct, frozen=True, kw_only=True):
    """A change of a case or of its work order, from an event."""

    case_id: UUID
    community: str
    grid: str
    at: str
    order_id: UUID | None = None
    reporter_id: UUID | None = None
    submitter_id: UUID | None = None
    department: str | None = None
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    restriction: Restriction
    place_unconfirmed: bool = False
    watch_alarm: bool = False


class Decision(msgspec.Struct, frozen=True, kw_only=True):
    """A change of a topic, a hearing, an assembly or a vote of a community."""

    decision_id: UUID
    community: str
    at: str


class NewMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A notification that these accounts have a new message."""

    recipients: frozenset[str]


class AccountChange(msgspec.Struct, frozen=True, kw_only=True):
    """An account's new roles and place. An account that was signed out has no roles and no place."""

    account_id: UUID
    roles: frozenset[str] = frozenset()
    community: str | None = None
    grid: str | None = None
    department: str | None = None
    further_grids: tuple[str, ...] = ()

    def outdates(self, principal: Principal) -> bool:
        """Return whether this change must end a principal's stream, so that the session is checked again."""
        if principal.subject != str(self.account_id):
            return False
        scope, grids = principal.scope, {self.grid, *self.further_grids} - {None}
        held = (principal.roles, scope.get("community"), scope.get("department"), set(principal.grids))
        return held != (self.roles, self.community, self.department, grids)


News = Change | Decision | NewMessage
AnyChange = News | AccountChange


class _Event[D](msgspec.Struct):
    """The envelope of an event, of which only the data is read."""

    data: D


_DECODERS: tuple[
    msgspec.json.Decoder[_Event[Change] | _Event[Decision] | _Event[NewMessage] | _Event[AccountChange]], ...
] = (
    msgspec.json.Decoder(_Event[Change]),
    msgspec.json.Decoder(_Event[Decision]),
    msgspec.json.Decoder(_Event[NewMessage]),
    msgspec.json.Decoder(_Event[AccountChange]),
)


def read(body: bytes) -> list[AnyChange]:
    """Decode the changes in a broker message, ignoring unrelated events."""
    changes = []
    for event in split(body):
        for decoder in _DECODERS:
            with suppress(msgspec.DecodeError):
                changes.append(decoder.decode(event).data)
                break
    return changes


def concerns(principal: Principal, change: News) -> bool:
    """Return whether to send a change to a principal.

    A change of a case goes to the reporter, the staff of its grid and community, its departments, its
    street if that may read it, and the district's staff. A change of a decision goes to its community and
    the district's staff. A new message goes to its recipients.
    """
    if isinstance(change, NewMessage):
        return principal.subject in change.recipients
    scope = principal.scope
    if isinstance(change, Decision):
        return principal.has(*_DISTRICT) or scope.get("community") == change.community
    if change.restriction.is_hidden:
        roles = change.restriction.roles_of(principal.roles, scope.get("department"))
        principal = msgspec.structs.replace(principal, roles=roles)
    return (
        principal.has(*_DISTRICT)
        or (principal.has(*_COMMUNITY) and scope.get("community") == change.community)
        or (principal.has(Role.GRID_WORKER) and change.grid in principal.grids)
        or (principal.has(Role.DEPARTMENT) and scope.get("department") in _list_involved_departments(change))
        or (change.community in principal.area and _is_open_to_street(change))
        # A change does not say whether its case is an earlier confidential one.
        or (
            principal.subject in map(str, (change.reporter_id, change.submitter_id))
            and principal.unconfirmed_since is None
        )
    )


def may_be_withheld(principal: Principal, change: Change) -> bool:
    """Return whether the case of a change may be hidden from a recipient, who then must not get its ids.

    That is so for a private case that the session could not open when its stream began. It is also so when a
    street office hears of another unit's order in its area, since the change does not say whether the street
    may read the case.
    """
    if change.restriction.is_kept_from_family and not principal.may_open(change.case_id):
        return True
    is_overseer = bool(principal.area) and principal.department not in _list_involved_departments(change)
    return is_overseer and change.order_id is not None


def _is_open_to_street(change: Change) -> bool:
    """Return whether a street office may hear of a case just because the case lies in its area."""
    return change.restriction.is_open_to_street and not (change.place_unconfirmed or change.watch_alarm)


def _list_involved_departments(change: Change) -> tuple[str | None, ...]:
    return (change.department, change.lead, *change.co_handlers)


def encode_change(change: News) -> bytes:
    """Encode a change as a server-sent event. Clients that only follow cases ignore named events."""
    if isinstance(change, NewMessage):
        return b"event: told\ndata: {}\n\n"
    if isinstance(change, Decision):
        content = {"decision_id": change.decision_id, "at": change.at}
        return b"event: decision\ndata: " + msgspec.json.encode(content) + b"\n\n"
    of_case = {"case_id": change.case_id, "order_id": change.order_id, "at": change.at}
    return b"data: " + msgspec.json.encode(of_case) + b"\n\n"
