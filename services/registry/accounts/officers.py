"""The accounts that keep a department from being removed, since they could go on reading its orders."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from services.registry.accounts.staff import list_appointments
from services.registry.accounts.staff_reads import list_open_accounts


def count_officers(department: str, uow: UnitOfWork) -> int:
    """Return how many accounts that are not closed are appointed to a department, today or later."""
    today = to_local_day(uow.now)
    return sum(
        any(each.department == department and not each.is_over(today) for each in list_appointments(account))
        for account in list_open_accounts(uow.connection)
    )
