"""How the address of a danger says that its grid is provisional. The web client writes the same."""

from contracts.limits import LONGEST_PLACE

GUESSED = "未选地点，网格为暂填"


def with_doubt(address: str) -> str:
    """Return an address that ends with the mark of a provisional grid."""
    return f"{address[: LONGEST_PLACE - len(GUESSED) - 1]} {GUESSED}".strip()
