"""Consultations of households."""

from chassis.features import Feature, impersonal, kept
from services.governance.consultation import handlers, queries
from services.governance.consultation.matters import MATTERS

CONSULTATIONS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("consultation_answer"), impersonal("consultation")),
    matters=MATTERS,
)
