"""Public queries on the decision rules."""

from datetime import date

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import JudgeCounts, ListDecisionRules
from contracts.governance.views.rules import DecisionRules, RuleView, Verdict
from services.governance.rule.deciding import evaluate_counts
from services.governance.rule.rules import get_rule, hash_rule, list_rules_in_force


def list_decision_rules(database: Database, query: ListDecisionRules) -> DecisionRules:
    """Return the rules in force on a day, by default today."""
    day = query.on or _read_today(database)
    items = tuple(RuleView(rule=rule, rule_hash=hash_rule(rule)) for rule in list_rules_in_force(day))
    return DecisionRules(on=day, items=items)


def get_rule_outcome(_database: Database, query: JudgeCounts) -> Verdict:
    """Evaluate counts under a rule, whether or not it is in force.

    Raises: UnknownRule, UnusedCount, MissingCount, ImpossibleCounts.
    """
    return evaluate_counts(get_rule(query.code), query.counts)


def _read_today(database: Database) -> date:
    with database.reading() as connection:
        return to_local_day(cell_now(connection))


QUERIES = (
    answer_anyone(ListDecisionRules, list_decision_rules),
    answer_anyone(JudgeCounts, get_rule_outcome),
)
