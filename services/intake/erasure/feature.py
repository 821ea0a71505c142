"""Blacking out words and removing files in cases."""

from chassis.features import Feature, impersonal, kept
from services.intake.erasure import erasing, expiry, persons, proposals

ERASURE = Feature(
    commands=proposals.COMMANDS,
    queries=(*proposals.QUERIES, *persons.QUERIES, *erasing.QUERIES, *expiry.QUERIES),
    tables=(kept("case_erasure"), impersonal("sealed_document")),
)
