"""Handlers that read, test and save the danger rules."""

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound, StaleVersion
from contracts.intake.commands.danger import SaveDangerRules
from contracts.intake.queries import GetDangerRules, TryDangerRules
from contracts.intake.views.danger import DangerRules, DangerRulesReceipt, DangerRulesView, DangerTrial
from contracts.vocabulary import Role
from services.intake.danger.defaults import load_default_rules
from services.intake.danger.repository import (
    BUILT_IN,
    RuleVersions,
    SavedRules,
    compile_rules,
    load_recogniser,
    lock_versions,
    read_latest_version,
)
from services.intake.reference.repository import find_category
from services.refusals import UnknownCategory

_EDITORS = (Role.DISPATCHER, Role.OPERATOR)
_READERS = (*_EDITORS, Role.INSPECTOR)


def save_rules(save: SaveDangerRules, uow: UnitOfWork) -> DangerRulesReceipt:
    """Save a new version of the rules. Raises: Forbidden, UnreadableRule, UnknownCategory, StaleVersion."""
    if not uow.principal.has(*_EDITORS):
        raise Forbidden
    compile_rules(save.rules)
    _check_categories(save.rules, uow)
    lock_versions(uow.connection)
    versions, latest = uow.store(RuleVersions), read_latest_version(uow.connection)
    # Earlier commands of this batch are not in the table yet.
    while versions.get(latest + 1) is not None:
        latest += 1
    if save.expected_version not in (None, latest):
        raise StaleVersion(expected=save.expected_version, actual=latest)
    saved = SavedRules(
        version=latest + 1, saved_at=uow.now, saved_by=require_account_id(uow.principal), rules=save.rules
    )
    versions.put(saved.version, saved)
    return DangerRulesReceipt(version=saved.version)


def get_rules(database: Database, principal: Principal, query: GetDangerRules) -> DangerRulesView:
    """Return a version of the rules. Raises: Forbidden, NotFound."""
    if not principal.has(*_READERS):
        raise Forbidden
    with database.reading() as connection:
        latest = read_latest_version(connection)
        number = query.number or latest
        saved = RuleVersions.find(connection, [number]).get(number)
    if number == BUILT_IN:
        return DangerRulesView(version=number, latest=latest, saved_at=None, rules=load_default_rules())
    if saved is None:
        raise NotFound
    return DangerRulesView(version=number, latest=latest, saved_at=saved.saved_at, rules=saved.rules)


def try_rules(database: Database, principal: Principal, query: TryDangerRules) -> DangerTrial:
    """Test the given or current rules against a text. Raises: Forbidden, UnreadableRule."""
    if not principal.has(*_READERS):
        raise Forbidden
    if query.rules is not None:
        recogniser = compile_rules(query.rules)
    else:
        with database.reading() as connection:
            recogniser = load_recogniser(connection)
    found = recogniser.recognise(query.text)
    if found is None:
        return DangerTrial(danger=False, rule=None, words=None)
    return DangerTrial(danger=True, rule=found.rule, words=found.words, certain=found.certain)


def _check_categories(rules: DangerRules, uow: UnitOfWork) -> None:
    for code in (rules.category, *(each.category for each in rules.rules)):
        if code is not None and find_category(uow, code) is None:
            raise UnknownCategory(category=code)


COMMANDS = (command(SaveDangerRules, save_rules),)
QUERIES = (answer(GetDangerRules, get_rules), answer(TryDangerRules, try_rules))
