"""The immutable work order value, and dispatch's record of its case. Pure."""

from datetime import date, datetime
from uuid import UUID, uuid5

import msgspec

from chassis.principal import COMMUNITY_WORK, Principal
from chassis.refusal import Forbidden, StaleVersion
from chassis.working_time import Limit
from contracts.dispatch.views import OrderReceipt, WorkPlan
from contracts.procedures import PETITION_EXTENSION_DAYS, Procedure, Restriction
from contracts.vocabulary import DeadlineReason, Kind, Urgency
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.party import Draft, Ending, FormerLead, Party, Passing, Request, Waiting
from services.visibility import adjust_roles


class WorkOrder(msgspec.Struct, frozen=True, kw_only=True):
    """The work order for one cycle of a case, with its lead 主办 and co-handlers 协办.

    Only the lead signs and completes the order. `redirect` is the number of earlier orders in this cycle.
    `limit` is the case's original time limit. `danger` is true for a danger to life, and `possible` while
    that is not certain.

    `ended_at` is when the order was completed, returned or recalled. `followed` is true if a returned or
    recalled order needs no redirect, because it has been redirected or the case was merged. `again` is the
    number of repeated offers, and `again_at` is when the next offer is due.

    `emitted` counts the order's events, and `version` counts its changes. `sandbox` is true for a test order,
    which has no case; only its department gets messages about it. `procedure` is the one under which it was
    given, and `restriction` the latest that intake has sent. `city_due_at` is the deadline of the city's
    12345 platform, which no card and no figure depends on. A `written` answer 书面答复 needs no file.
    """

    id: UUID
    case_id: UUID
    number: str
    cycle: int
    redirect: int
    state: State
    lead: str
    parties: tuple[Party, ...]
    category: str
    kind: Kind
    urgency: Urgency
    limit: str
    community: str
    grid: str
    designated: bool
    sandbox: bool
    offered_at: datetime
    again: int = 0
    again_at: datetime | None = None
    signed_at: datetime | None = None
    completed_at: datetime | None = None
    ended_at: datetime | None = None
    followed: bool = False
    result_id: UUID | None = None
    request: Request | None = None
    extension_asked: bool = False
    review_on: date | None = None
    review_at: datetime | None = None
    plan: WorkPlan | None = None
    denied_text: str | None = None
    ending: Ending | None = None
    emitted: int
    version: int
    danger: bool = False
    possible: bool = False
    place_unconfirmed: bool = False
    restriction: Restriction
    procedure: Procedure
    city_due_at: datetime | None = None
    written: bool = False

    @property
    def departments(self) -> tuple[str, ...]:
        """The codes of all departments on the order, the lead first."""
        return tuple(party.department for party in self.parties)

    @property
    def co_handlers(self) -> tuple[str, ...]:
        """The codes of the co-handling departments 协办."""
        return self.departments[1:]

    @property
    def passing(self) -> Passing | None:
        """转派: the community that does the work for the leading street, with its instruction and due time.

        It is None once the case has turned private, which takes the order away from that community.
        """
        return None if self.restriction.is_private else self.parties[0].passing

    @property
    def is_emergency(self) -> bool:
        """Whether the work is a rescue, or otherwise too urgent to wait for anybody's approval."""
        return self.danger or self.urgency is Urgency.URGENT

    @property
    def whole(self) -> Limit:
        """The case's full original time limit, parsed from `limit`."""
        return Limit.parse(self.limit)

    @property
    def max_extension_days(self) -> int:
        """The most that an extension can add: the original limit, or what the law allows for a petition."""
        is_petition = self.procedure is Procedure.PETITION
        return min(self.whole.days, PETITION_EXTENSION_DAYS) if is_petition else self.whole.days

    @property
    def is_running(self) -> bool:
        """Whether the deadlines of the order's open parts are running."""
        return self.state in {State.OFFERED, State.SIGNED}

    @property
    def has_open_co_handlers(self) -> bool:
        """Whether a co-handler has neither done its part nor been excused."""
        return any(party.is_open for party in self.parties[1:])

    @property
    def waits(self) -> Waiting | None:
        """The action that the order needs from the dispatcher, or None."""
        if self.sandbox:
            return None
        if self.request is not None:
            return Waiting.APPROVAL
        if self.state in {State.RETURNED, State.RECALLED} and not self.followed:
            return Waiting.REDIRECT
        return Waiting.SIGNATURE if self.state is State.OFFERED and self.again else None

    def party(self, department: str) -> Party | None:
        """Return a department's part in this order, or None."""
        return next((party for party in self.parties if party.department == department), None)

    def change_party(self, department: str, **changes: object) -> tuple[Party, ...]:
        """Return all the order's parties, with `changes` applied to the fields of this department's party."""
        return tuple(
            msgspec.structs.replace(party, **changes) if party.department == department else party
            for party in self.parties
        )

    def receipt(self) -> OrderReceipt:
        """Return the receipt that answers a command on this order."""
        return OrderReceipt(
            order_id=self.id,
            case_id=self.case_id,
            number=self.number,
            state=self.state.value,
            version=self.version,
        )


class CaseRecord(msgspec.Struct, frozen=True, kw_only=True):
    """Dispatch's record of a case; `order_id` is its current order.

    `redirects` counts the redirects of this cycle; `reason` and `due_on` describe its first deadline.
    `returned_by` lists the departments that returned the case in any cycle. `reporter_id` lets the reporter
    read the result, and is never shown to a department. `merged` is true while the case is merged or
    withdrawn. `former_leads` are the leads of this cycle's earlier orders. `meaning` is that of the
    category's code.
    """

    case_id: UUID
    reporter_id: UUID | None
    number: str
    category: str
    community: str
    grid: str
    limit: str
    cycle: int
    order_id: UUID
    redirects: int
    lead: str
    co_handlers: tuple[str, ...]
    reason: DeadlineReason
    due_on: date | None
    designated: bool
    returned_by: tuple[str, ...] = ()
    merged: bool = False
    former_leads: tuple[FormerLead, ...] = ()
    meaning: int = 1
    is_complaint: bool


def order_id_of(case_id: UUID, cycle: int, redirect: int = 0) -> UUID:
    """Derive an order's id from its case, cycle and redirect, so that it is created only once."""
    name = f"work order of cycle {cycle}"
    return uuid5(case_id, f"{name}, redirect {redirect}" if redirect else name)


def get_working_unit(order: WorkOrder, department: str) -> str:
    """Return the code of the unit that works on an order for `department`.

    All communities share one department code, so for that code this returns the order's community.
    """
    return order.community if department == COMMUNITY_WORK else department


def find_own_party(principal: Principal, order: WorkOrder) -> str | None:
    """Return the caller's department if it is a party to the order, or None."""
    code = principal.department_at(order.community)
    access = order.restriction
    # Whoever had a case before it turned out to be a complaint may be the accused.
    had_it_before = access.is_complaint and order.procedure is not Procedure.COMPLAINT
    if had_it_before or access.excludes(principal.roles, code):
        return None
    return code if code in order.departments else None


def is_passed_to(principal: Principal, order: WorkOrder) -> bool:
    """Return whether the caller's community does the work on an order for the leading street."""
    return order.passing is not None and principal.works_for(order.passing.community)


def find_answering_party(principal: Principal, order: WorkOrder) -> str | None:
    """Return the department code under which the caller answers an order, or None.

    That is the caller's own department or, if the order was passed down to their community, the leading
    street office.
    """
    return find_own_party(principal, order) or (order.lead if is_passed_to(principal, order) else None)


def find_readable_draft(principal: Principal, order: WorkOrder) -> Draft | None:
    """Return the draft of the party that the caller answers for, if the caller may read it.

    A party's own staff read any draft of that party. A community to which a street has passed the order reads
    only a draft that the community wrote. A department's software reads none, and nobody does once the
    party's part has ended.
    """
    party = order.party(find_answering_party(principal, order) or "")
    if party is None or party.draft is None or not party.is_open or principal.account is None:
        return None
    is_own_staff = bool(find_own_party(principal, order))
    is_by_community = bool(party.draft.community)
    return party.draft if is_own_staff or is_by_community else None


def limit_roles_for_order(order: WorkOrder, principal: Principal) -> Principal:
    """Return the caller with only the roles that the order's restriction allows.

    A department that is a party to the order keeps all its roles.
    """
    return principal if find_own_party(principal, order) else adjust_roles(order.restriction, principal)


def require_party(order: WorkOrder | None, principal: Principal) -> tuple[WorkOrder, str]:
    """Return the order and the party for which the caller acts. Raises: Forbidden, UnknownOrder."""
    if principal.department is None:
        raise Forbidden("only a department may do this")
    if order is None or (department := find_own_party(principal, order)) is None:
        raise UnknownOrder
    return order, department


def check_version(order: WorkOrder, expected: int | None) -> None:
    """Check that the caller has seen the latest version; None skips the check. Raises: StaleVersion."""
    if expected is not None and expected != order.version:
        raise StaleVersion(version=order.version)
