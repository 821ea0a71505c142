"""Looks up what the rules of an import need to know. Each query raises Forbidden."""

from collections.abc import Iterable

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.intake import ticket_imports as asks
from contracts.intake.hotline_queries import FindTicketResults, FindTickets
from contracts.intake.views.hotline import TicketCase, normalise_ticket_number
from services.intake.hotline.changes import find_changed
from services.intake.hotline.dangers import find_raised
from services.intake.hotline.importing.changes import plan_change
from services.intake.hotline.importing.matching import match_row
from services.intake.hotline.importing.plan import plan_import
from services.intake.hotline.ticket_results import find_ticket_results
from services.intake.hotline.tickets import find_tickets


def _match_rows(database: Database, principal: Principal, query: asks.MatchRows) -> list[asks.RowMatch]:
    numbers = (number for each in query.rows for number in (each.number, each.base) if number)
    known = _index(find_tickets(database, principal, FindTickets(tickets=tuple(numbers))).items)
    return [match_row(each, known) for each in query.rows]


def _plan_import(database: Database, principal: Principal, query: asks.PlanImport) -> asks.ImportPlan:
    """Return the plan for a file, after looking up the tickets it quotes and the dangers raised before."""
    numbers = (number for each in query.rows for number in each.quoted)
    known = _index(find_tickets(database, principal, FindTickets(tickets=tuple(numbers))).items)
    digests = [digest for each in query.rows for digest in (*each.own_digests, *each.stray_digests)]
    return plan_import(query.rows, known, find_raised(database, principal, digests))


def _plan_changes(
    database: Database, principal: Principal, query: asks.PlanChanges
) -> list[asks.TicketChange]:
    """Return what each row changes in its ticket, after looking up the cases and why any were withdrawn."""
    numbers = tuple(each.number for each in query.rows if not each.is_new)
    known = _index(find_tickets(database, principal, FindTickets(tickets=numbers)).items)
    returned = FindTicketResults(tickets=tuple(each.number for each in query.rows if each.sent_back))
    withdrawals = find_ticket_results(database, principal, returned).withdrawals if returned.tickets else {}
    changes = {}
    for row in query.rows:
        key = normalise_ticket_number(row.number)
        case = known.get(key)
        withdrawal = withdrawals.get(case.case_id) if case else None
        changes[key] = plan_change(row, case, query.key, withdrawal=withdrawal.text if withdrawal else "")
    # Keep a row's wording only if it says something that its case does not have yet.
    with_news = find_changed(database, principal, [each.adding for each in changes.values() if each.adding])
    for key, change in changes.items():
        if key not in with_news:
            change.reworded = None
        # The new wording of a case that has ended is reported, but not added to it.
        if not (change.reworded and change.reworded.is_added):
            change.adding = None
    return list(changes.values())


def _index(tickets: Iterable[TicketCase]) -> dict[str, TicketCase]:
    return {normalise_ticket_number(each.ticket): each for each in tickets}


QUERIES = (
    answer(asks.MatchRows, _match_rows),
    answer(asks.PlanImport, _plan_import),
    answer(asks.PlanChanges, _plan_changes),
)
