import pytest
from msgspec.structs import replace

from contracts.department import OrderOffered
from contracts.registry.events import UNKNOWN_PLACE
from services.dispatch.work_order.decision import offer_message
from tests.unit.dispatch.builders import LEAD, an_order


@pytest.mark.parametrize(("code", "sent"), [("s1", "s1"), (UNKNOWN_PLACE, "140303")])
def test_a_department_gets_the_narrowest_known_place_or_the_district(code: str, sent: str) -> None:
    message = offer_message(replace(an_order(), community=code, grid=code), LEAD).message
    assert isinstance(message, OrderOffered)
    assert (message.community, message.grid) == (sent, sent)
