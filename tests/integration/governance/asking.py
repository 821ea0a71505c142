"""How the tests speak to governance over its own entrypoints."""

from datetime import date
from typing import Any

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.intake.events import CaseEvent
from contracts.registry.events import CategoryDefined, DepartmentDefined, PlaceDefined, Tier
from contracts.vocabulary import Kind, Urgency
from services.governance.service import COMMANDS, EVENTS
from tests.support.messages import a_command, an_event, answer_of
from tests.support.traits import traits_of


def ask(database: Database, command: Any, principal: Principal | None) -> dict[str, Any]:
    """The receipt, or the refusal with its `code`."""
    (body,) = COMMANDS.process(database, [a_command(command, principal)])
    return answer_of(body)


def tell(database: Database, event: CaseEvent, *, sequence: int) -> None:
    """Intake tells something of a case."""
    EVENTS.process(database, [an_event(event, subject=str(event.case_id), sequence=sequence)])


def know_places(database: Database) -> None:
    """A district of two communities with a grid each, two categories and a department."""
    given: dict[str, Any] = {"name_zh": "", "name_en": "", "fictional": True, "valid_from": date(2012, 1, 1)}
    communities = [
        PlaceDefined(code=each, tier=Tier.COMMUNITY, parent="140303", **given) for each in ("c01", "c02")
    ]
    grids = [
        PlaceDefined(code=f"{community}-g01", tier=Tier.GRID, parent=community, **given)
        for community in ("c01", "c02")
    ]
    categories = [
        CategoryDefined(
            traits=traits_of(code),
            groups=(code[:2],),
            code=code,
            parent=code[:2],
            name_zh="",
            name_en="",
            kind=Kind.SERVICE,
            department=department,
            urgency=Urgency.COMPLEX,
            limit="30d",
            small=False,
            valid_from=date(2012, 1, 1),
        )
        for code, department in (("1101", "JYJ"), ("0306", "ZJJ"))
    ]
    told = [
        an_event(event, subject=f"{type(event).__name__}:{event.code}", sequence=1, source="registry")
        for event in (
            *communities,
            *grids,
            *categories,
            DepartmentDefined(code="CGJ", name_zh="城市管理局", name_en="Urban management"),
        )
    ]
    EVENTS.process(database, told)
