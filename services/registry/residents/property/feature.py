"""Property, its owners, and the records of buildings."""

from chassis.features import Feature, erased, impersonal, kept
from services.registry.residents.property import buildings, queries

PROPERTY = Feature(
    commands=buildings.COMMANDS,
    queries=(*buildings.QUERIES, *queries.QUERIES),
    tables=(erased("ownership"), kept("building_record"), impersonal("organisation_owner", "property_unit")),
)
