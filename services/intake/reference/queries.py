"""Queries that count the mirrored data, and the open cases that refer to it."""

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.intake.queries import CountOpenCases, CountReferences, OpenCases, ReferenceCounts
from contracts.vocabulary import Role
from services.intake.reference.repository import count_mirrored_rows, count_open_cases_by_code


def count_references(database: Database, _query: CountReferences) -> ReferenceCounts:
    """Return how many places, categories, departments and years of the calendar are mirrored."""
    with database.reading() as connection:
        places, categories, departments, years = count_mirrored_rows(connection)
    return ReferenceCounts(places=places, categories=categories, departments=departments, years=years)


def count_open_cases(database: Database, principal: Principal, _query: CountOpenCases) -> OpenCases:
    """Return the number of open cases by category, grid and lead department. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR, Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        total, by_code = count_open_cases_by_code(connection)
    return OpenCases(
        total=total,
        categories=by_code["category"],
        grids=by_code["grid"],
        departments=by_code["lead"],
    )


QUERIES = (answer_anyone(CountReferences, count_references), answer(CountOpenCases, count_open_cases))
