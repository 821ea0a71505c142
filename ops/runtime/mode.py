"""The mode of a cell: a demo, a test, or a real district. It is settled at the first start and stays."""

import os

from chassis.config import MODES
from ops.cell import Cell
from ops.errors import OperatorError

VARIABLE = "QIAOTOU_MODE"
PRODUCTION, DEMO = "production", "demo"


def requested(option: str | None = None) -> str | None:
    """Return the mode that `--mode` or the environment asks for, None if neither does.

    Raises: OperatorError for an unknown one, and where the two differ.
    """
    told = os.environ.get(VARIABLE) or None
    if told is not None and told not in MODES:
        raise OperatorError(f"{VARIABLE} is {told!r}, and has to be one of {', '.join(MODES)}.")
    if option is not None and told is not None and option != told:
        raise OperatorError(f"--mode {option} contradicts {VARIABLE}={told}. Remove one of them.")
    return option or told


def settled(cell: Cell, asked: str | None) -> str:
    """Return the mode that a cell starts in: its own, or for a new cell the one asked for.

    Raises: OperatorError where a demo would become a real district, or the other way round.
    """
    own = cell.known_mode
    if own is None or asked is None:
        return asked or own or DEMO
    if own == PRODUCTION and asked != PRODUCTION:
        raise OperatorError(
            f"{cell.folder} holds a production cell, which cannot become a {asked}. Name another folder "
            "with --cell."
        )
    if own != PRODUCTION and asked == PRODUCTION:
        raise OperatorError(
            f"{cell.folder} holds a {own}, whose passwords are public. Name another folder with --cell, and "
            "prepare it with ./qiaotou init."
        )
    return asked


def refuse_production(cell: Cell, what: str) -> None:
    """Check that nothing of the demo touches a real district's data. Raises: OperatorError."""
    if cell.known_mode == PRODUCTION:
        raise OperatorError(f"{cell.folder} holds a production cell, which is not for {what}.")
