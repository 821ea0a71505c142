"""属地责任: what a property company or a street office is responsible for. Pure."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.categories import Flag, Traits
from contracts.limits import Code, described
from contracts.procedures import Procedure
from contracts.vocabulary import Urgency


class RemitKind(StrEnum):
    """The kind of local organisation: a property company or a street office."""

    PROPERTY = "property"  # 物业公司
    STREET = "street"  # 街道办事处

    def may_lead(self, traits: Traits, urgency: str | None) -> bool:
        """Return whether a property company or a street office may lead a category.

        Urgent work is excluded, because it cannot wait for the order to be returned and sent elsewhere.
        """
        if urgency in {None, Urgency.URGENT}:
            return False
        if self is RemitKind.PROPERTY:
            return traits.procedure is Procedure.REPAIR and not traits.has(Flag.ABOUT_PROPERTY_COMPANY)
        return traits.procedure in {Procedure.REPAIR, Procedure.DISPUTE}


class Remit(msgspec.Struct, frozen=True, kw_only=True):
    """The categories that a department leads in its own places."""

    kind: RemitKind
    supervisor: Annotated[Code, described("The bureau that gets complaints, and a company's late orders.")]
    places: Annotated[tuple[Code, ...], described("Streets, communities, grids or buildings.")]
    categories: tuple[Code, ...]
