"""Moves of residents."""

from chassis.features import Feature
from services.registry.residents.moves import handlers

MOVES = Feature(commands=handlers.COMMANDS)
