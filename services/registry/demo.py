"""The modes and public logins of demo and test cells. Pure."""

from uuid import NAMESPACE_URL, UUID, uuid5

MODES = ("demo", "test")
OPERATOR, RESIDENT = "operator", "resident"
FEW_PEOPLE = "test"
# The only community whose households are on record.
SETTLED = "c02"
PASSWORD = "qiaotou-demo-2012"  # noqa: S105 - printed by `./qiaotou up`; a production cell has no such account


# Those whom a visitor plays first: a case goes round with them.
OFFERED = ("resident", "worker-c01-g01", "dispatcher", "officer-cgj", "archivist")


def account_id_of(login: str) -> UUID:
    """Return the id of a demo account: the same in every demo cell."""
    return uuid5(NAMESPACE_URL, f"urn:qiaotou:demo:{login}")
