"""How the text benchmark writes a share."""

from collections.abc import Sequence


def format_share(outcomes: Sequence[bool]) -> str:
    """Return how many outcomes are true, as counts and in percent."""
    return f"{sum(outcomes)} of {len(outcomes)} ({sum(outcomes) / max(1, len(outcomes)):.1%})"
