"""How the address of a danger says that its grid is provisional. The web client writes the same."""

from contracts.limits import MAX_PLACE_LENGTH

GUESSED = "未选地点，网格为暂填"


def with_doubt(address: str) -> str:
    """Return an address that ends with the mark of a provisional grid."""
    return f"{address[: MAX_PLACE_LENGTH - len(GUESSED) - 1]} {GUESSED}".strip()
