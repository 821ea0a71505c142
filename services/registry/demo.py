"""The modes and public logins of demo and test cells. Pure."""

from uuid import NAMESPACE_URL, UUID, uuid5

MODES = ("demo", "test")
OPERATOR, RESIDENT = "operator", "resident"
FEW_PEOPLE = "test"
# The only community whose households are on record.
SETTLED = "c02"
PASSWORD = "qiaotou-demo-2012"  # noqa: S105 - printed by `./qiaotou up`; a production cell has no such account


# The grid in which the demo's resident lives, and those who serve it.
HOME_GRID = f"{SETTLED}-g02"
WORKER, CLERK, COMMITTEE = f"worker-{HOME_GRID}", f"clerk-{SETTLED}", f"committee-{SETTLED}"
# One login for each role, and a property manager; a case goes round with the first six.
OFFERED = (
    *(RESIDENT, WORKER, "dispatcher", "officer-cgj", CLERK, "archivist"),
    *(COMMITTEE, "hotline", "inspector", OPERATOR, "officer-skwy"),
)


def derive_account_id(login: str) -> UUID:
    """Return the id of a demo account: the same in every demo cell."""
    return uuid5(NAMESPACE_URL, f"urn:qiaotou:demo:{login}")
