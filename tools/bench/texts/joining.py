"""`python -m tools.bench.texts.joining FILE`: how many reports join an open outage in a new district."""

import json
from datetime import UTC, datetime
from pathlib import Path
from uuid import uuid4

import click

from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.intake.commands.cases import ReportCase
from contracts.intake.views.cases import Channel
from contracts.intake.views.incidents import IncidentState, Supply
from contracts.vocabulary import Role
from services.intake.case.steps import reporting
from services.intake.incident.joining.matching import match_incident
from services.intake.incident.joining.supplies import find_category_supply
from services.intake.incident.joining.vocabulary import SUPPLIES
from services.intake.incident.targets import JoinTarget
from services.intake.recognition.defaults import load_default_rules
from services.intake.recognition.recogniser import Recogniser
from services.intake.reference.values import Area, Category
from services.intake.suggestion.suggesting import Suggester
from services.registry.places.reference_data import read_template

UNRELATED = "unrelated"
_GRID = Area(code="c01-g01", community="c01", district="d")
# From this share on, the report form offers its guess.
_OFFERED_SHARE = 0.8


class Outages:
    """Simulates a new district, without a cell, that has an outage of each supply, such as water."""

    def __init__(self) -> None:
        self._now = datetime.now(UTC)
        categories = {each.code: each for each in _list_categories()}
        self._suggester, self._recogniser = Suggester(), Recogniser(load_default_rules())
        self._suggester.use_categories(categories, to_local_day(self._now))
        self._incidents = {
            supply: JoinTarget(
                incident_id=uuid4(),
                state=IncidentState.OPEN,
                category=each.code,
                supply=supply,
                lead=each.department,
                places=(_GRID.code,),
                grids=(_GRID.code,),
            )
            for each in categories.values()
            if (supply := find_category_supply(each))
        }

    def list_joined(self, text: str, category: str | None = None) -> list[Supply]:
        """Return the supplies whose outage a resident's report would join; each outage is tried by itself."""
        command = ReportCase(
            command_id=uuid4(),
            case_id=uuid4(),
            grid=_GRID.code,
            text=text,
            category=category,
            occurred_at=self._now,
            channel=Channel.APP,
        )
        context = reporting.ReportContext(
            "1", _GRID, self._suggester.get_category(category or ""), self._recogniser.recognise(text)
        )
        resident = Principal(subject=str(uuid4()), roles=frozenset({Role.RESIDENT}))
        made = reporting.report(command, resident, context, now=self._now)
        return [
            each
            for each in SUPPLIES
            if match_incident(made.case, made.entries, [self._incidents[each]], self._suggester)
        ]

    def find_offered_category(self, text: str) -> str | None:
        """Return the category that the report form would offer for a text."""
        suggested = self._suggester.suggest_categories(text)
        return next((each.category for each in suggested if each.share >= _OFFERED_SHARE), None)


def _list_categories() -> list[Category]:
    return [
        Category(
            code=each.code,
            kind=each.kind,
            department=each.department,
            urgency=each.urgency,
            valid_from=each.valid_from,
            name=each.name_zh,
            traits=each.traits,
        )
        for each in read_template().categories
        if each.kind and each.department and each.urgency
    ]


@click.command()
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--offered", is_flag=True, help="Each reporter accepts the category that the form offers.")
@click.option("--mistakes", is_flag=True, help="List the texts that were judged wrongly.")
def main(file: Path, *, offered: bool, mistakes: bool) -> None:
    """FILE is a JSON object with lists of texts under water, power, heating, gas and unrelated."""
    outages = Outages()
    for kind, texts in json.loads(file.read_text(encoding="utf-8")).items():
        if kind not in {*SUPPLIES, UNRELATED}:
            raise click.BadParameter(f"{kind} is neither a supply nor {UNRELATED}")
        found = [
            outages.list_joined(each, outages.find_offered_category(each) if offered else None)
            for each in texts
        ]
        joins = [bool(each) if kind == UNRELATED else kind in each for each in found]
        click.echo(f"{kind}: {sum(joins)} of {len(texts)} join")
        for text, supplies, has_joined in zip(texts, found, joins, strict=True):
            if mistakes and has_joined == (kind == UNRELATED):
                click.echo(f"  {text} {' '.join(supplies)}")


if __name__ == "__main__":
    main(prog_name="python -m tools.bench.texts.joining")
