"""The supply of an incident after a change. Pure."""

from contracts.intake.commands.incidents import ChangeIncident
from contracts.intake.views.incidents import Supply
from services.intake.incident.incident import Incident
from services.intake.incident.joining.supplies import find_stated_outage


def correct_supply(incident: Incident, command: ChangeIncident) -> Supply:
    """Return the supply after a change: the chosen one, or the one that only the new title states."""
    stated = find_stated_outage(command.title)
    return (
        command.supply
        or (stated if stated != find_stated_outage(incident.title) else None)
        or incident.supply
    )
