"""Records who has worked on an application, a mediation or a petition. Pure."""

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.procedures import STAFF
from services.intake.case.case import Case


def add_worker(case: Case, principal: Principal) -> Case:
    """Record the caller as having worked on a case. Such a person may not approve the case's result."""
    workers = {*case.interests.workers, *filter(None, [principal.account])}
    roles = {*case.interests.worker_roles, *(each for each in STAFF if principal.has(each))}
    interests = replace(case.interests, workers=tuple(sorted(workers)), worker_roles=tuple(sorted(roles)))
    return replace(case, interests=interests)
