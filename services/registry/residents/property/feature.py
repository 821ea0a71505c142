"""Property, its owners, and the records of buildings."""

from chassis.features import Feature, erased, impersonal, kept
from services.registry.hooks import (
    DELETE_PLACE_ROWS,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    EncryptedTable,
)
from services.registry.residents.property import buildings, queries

PROPERTY = Feature(
    commands=buildings.COMMANDS,
    queries=(*buildings.QUERIES, *queries.QUERIES),
    tables=(erased("ownership"), kept("building_record"), impersonal("organisation_owner", "property_unit")),
    hooks=(
        DELETE_ROWS.attach("DELETE FROM ownership WHERE person_id = ANY(:ids)"),
        DELETE_PLACE_ROWS.attach("DELETE FROM building_record WHERE building = ANY(:codes)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("building_record", "record_id", ("vacant", "premises"))),
        DELETE_UNREADABLE.attach("DELETE FROM building_record WHERE least(vacant, premises) < :oldest"),
    ),
)
