"""Public queries on the decision rules."""

from datetime import date

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import local_day
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import JudgeCounts, ListDecisionRules
from contracts.governance.views.rules import DecisionRules, RuleView, Verdict
from services.governance.rule.deciding import what_if
from services.governance.rule.rules import rule_hash, rule_of, rules_in_force


def decision_rules(database: Database, query: ListDecisionRules) -> DecisionRules:
    """Return the rules in force on a day, by default today."""
    day = query.on or _today(database)
    items = tuple(RuleView(rule=rule, rule_hash=rule_hash(rule)) for rule in rules_in_force(day))
    return DecisionRules(on=day, items=items)


def rule_outcome(_database: Database, query: JudgeCounts) -> Verdict:
    """Evaluate counts under a rule, whether or not it is in force.

    Raises: UnknownRule, UnusedCount, MissingCount, ImpossibleCounts.
    """
    return what_if(rule_of(query.code), query.counts)


def _today(database: Database) -> date:
    with database.reading() as connection:
        return local_day(cell_now(connection))


QUERIES = (answer_anyone(ListDecisionRules, decision_rules), answer_anyone(JudgeCounts, rule_outcome))
