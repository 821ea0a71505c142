"""A neighbour watch without a sign of life becomes a case."""

from datetime import UTC, datetime
from uuid import uuid4

import msgspec

from contracts.intake.queries import GetCase
from contracts.registry.events import WatchEscalated
from services.intake.case.queries.cases import get_case
from tests.integration.intake.district import DISPATCHER, categories
from tests.integration.intake.running import Intake
from tests.support.categories import WATCH
from tests.support.traits import traits_of


def test_a_sign_that_nobody_gives_becomes_a_danger_and_goes_to_its_department(intake: Intake) -> None:
    _, urgent = list(categories())[-1]
    traits = traits_of(WATCH, urgent.kind, urgent.urgency)
    category = msgspec.structs.replace(urgent, code=WATCH, department="ZJJ", traits=traits)
    fact = WatchEscalated(
        commitment_id=uuid4(), case_id=uuid4(), community="c01", grid="c01-g01", at=datetime.now(UTC)
    )
    intake.tell("registry", (f"category:{WATCH}", category))
    intake.tell("registry", (str(fact.commitment_id), fact))
    view = get_case(intake.database, DISPATCHER, GetCase(case_id=fact.case_id))
    assert (view.danger, view.category, view.lead, view.grid) == (True, WATCH, "ZJJ", "c01-g01")
