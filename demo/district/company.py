"""The property company of Sikuang estate. Lamps stay with the bureau, whose work the tour shows."""

from contracts.registry.remits import Remit, RemitKind
from services.registry.demo import SETTLED
from services.registry.places.organisation.department import Department

DOORS, SNOW = "0383", "0180"
COMPANY = Department(
    code="SKWY",
    name_zh="四矿物业(虚构)",
    name_en="Sikuang Property (fictional)",
    browser_only=True,
    remit=Remit(
        kind=RemitKind.PROPERTY,
        supervisor="ZJJ",
        places=tuple(f"{SETTLED}-g{number:02}" for number in range(1, 7)),
        categories=(SNOW, DOORS),
    ),
)
