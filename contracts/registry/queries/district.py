"""Queries about the district's name, code, emblem and phone numbers."""

from typing import ClassVar

from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.district import DistrictView, Emblem


class GetDistrict(RegistryQuery[DistrictView]):
    """The district's code, name, emblem and phone numbers."""

    method: ClassVar[str] = "district"


class GetEmblem(RegistryQuery[Emblem]):
    """The district's emblem."""

    method: ClassVar[str] = "emblem"
