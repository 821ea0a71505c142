"""Handlers that read, test and save the danger rules."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound, StaleVersion
from contracts.categories import Traits
from contracts.intake.commands.danger import SaveDangerRules
from contracts.intake.queries import GetDangerRules, TryDangerRules
from contracts.intake.views.danger import DangerRules, DangerRulesReceipt, DangerRulesView, DangerTrial
from contracts.vocabulary import Role
from services.intake.recognition.repository import (
    BUILT_IN,
    RuleVersions,
    SavedRules,
    compile_rules,
    load_recogniser,
    load_routing,
    lock_versions,
    read_latest_version,
    route_rules,
)
from services.intake.recognition.routing import list_named_codes
from services.intake.reference.repository import find_category
from services.refusals import UnknownCategory

_EDITORS = (Role.DISPATCHER, Role.OPERATOR)
_READERS = (*_EDITORS, Role.INSPECTOR)


def save_rules(save: SaveDangerRules, uow: UnitOfWork) -> DangerRulesReceipt:
    """Save a new version of the rules. Raises: Forbidden, UnreadableRule, UnknownCategory, StaleVersion."""
    if not uow.principal.has(*_EDITORS):
        raise Forbidden
    compile_rules(save.rules)
    traits = _load_traits(save.rules, uow)
    lock_versions(uow.connection)
    versions = uow.store(RuleVersions)
    latest = read_latest_version(uow.connection)
    # Earlier commands of this batch are not in the table yet.
    while versions.get(latest + 1) is not None:
        latest += 1
    if save.expected_version not in (None, latest):
        raise StaleVersion(expected=save.expected_version, actual=latest)
    saved = SavedRules(
        version=latest + 1,
        saved_at=uow.now,
        saved_by=require_account_id(uow.principal),
        rules=save.rules,
        traits=traits,
    )
    versions.put(saved.version, saved)
    return DangerRulesReceipt(version=saved.version)


def get_rules(database: Database, principal: Principal, query: GetDangerRules) -> DangerRulesView:
    """Return a version of the rules, with today's categories. Raises: Forbidden, NotFound."""
    if not principal.has(*_READERS):
        raise Forbidden
    with database.reading() as connection:
        latest = read_latest_version(connection)
        number = query.number or latest
        saved = RuleVersions.find(connection, [number]).get(number)
        if saved is None and number != BUILT_IN:
            raise NotFound
        rules = route_rules(saved, load_routing(connection, saved, to_local_day(cell_now(connection))))
    saved_at = None if saved is None else saved.saved_at
    return DangerRulesView(version=number, latest=latest, saved_at=saved_at, rules=rules)


def try_rules(database: Database, principal: Principal, query: TryDangerRules) -> DangerTrial:
    """Test the given or current rules against a text. Raises: Forbidden, UnreadableRule."""
    if not principal.has(*_READERS):
        raise Forbidden
    if query.rules is not None:
        recogniser = compile_rules(query.rules)
    else:
        with database.reading() as connection:
            recogniser = load_recogniser(connection, to_local_day(cell_now(connection)))
    found = recogniser.recognise(query.text)
    if found is None:
        return DangerTrial(danger=False, rule=None, words=None)
    return DangerTrial(danger=True, rule=found.rule, words=found.words, certain=found.certain)


def _load_traits(rules: DangerRules, uow: UnitOfWork) -> dict[str, Traits]:
    """Return the traits of the categories that the rules name. Raises: UnknownCategory."""
    traits = {}
    for code in sorted(list_named_codes(rules)):
        if (category := find_category(uow, code)) is None:
            raise UnknownCategory(category=code)
        traits[code] = category.traits
    return traits


COMMANDS = (command(SaveDangerRules, save_rules),)
QUERIES = (answer(GetDangerRules, get_rules), answer(TryDangerRules, try_rules))
