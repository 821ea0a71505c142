"""Copies the new homes of applicants who have moved from registry to intake. No event may carry them."""

from contracts.intake.application_queries import ListMovedApplicants, NoteApplicantHomes
from contracts.registry.queries.reference import LocateHomes
from gateway.app_services import Rpc
from gateway.background.eraser import ask_as_system


def copy_doors(rpc: Rpc) -> None:
    """Ask registry where applicants who have moved live, and have intake note that in their applications.

    Raises: the errors of RPC if a service does not answer.
    """
    if moved := ask_as_system(rpc, ListMovedApplicants()):
        homes = ask_as_system(rpc, LocateHomes(person_ids=moved))
        ask_as_system(rpc, NoteApplicantHomes(homes=homes))
