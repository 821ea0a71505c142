"""The query that tells a proxy, or an owner of several flats, whose each of their entitlements is."""

from uuid import UUID

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden
from contracts.registry.queries.electors import NameEntitlements
from contracts.registry.views.electors import EntitlementOwner
from services.registry.residents.electors.looks import log_access
from services.registry.residents.roll import repository

_REASON = "受托代为投票 voting as a proxy"


def name_entitlements(
    database: Database, context: Context, query: NameEntitlements
) -> dict[UUID, EntitlementOwner]:
    """Return the addresses behind the entitlements that the caller can vote with, and whose they are.

    Only a giver, who has made the caller their proxy, is named; their housemates and co-owners are not. The
    access to each giver's data is logged. Raises: Forbidden.
    """
    principal = context.require_principal()
    if not principal.is_proven:
        raise Forbidden
    with database.writing(context) as uow:
        entries = [
            each
            for each in repository.find_entries(uow.connection, query.roll_id, query.givers)
            # An entitlement without givers must be the caller's own.
            if set(each.electors).issuperset(query.givers[each.entitlement_id] or [principal.account])
        ]
        names = repository.load_names(uow.connection, entries)
        addresses = repository.load_addresses(uow.connection, entries)
        givers = {giver for each in entries for giver in query.givers[each.entitlement_id] if giver in names}
        log_access(uow, givers, fields=("household", "name"), reason=_REASON)
    return {
        each.entitlement_id: EntitlementOwner(
            names=tuple(names[giver] for giver in query.givers[each.entitlement_id] if giver in names),
            addresses=tuple(addresses[place] for place in each.places),
        )
        for each in entries
    }


QUERIES = (answer_in_context(NameEntitlements, name_entitlements),)
