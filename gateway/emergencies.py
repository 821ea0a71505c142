"""Finds dangers to life in what other systems send, so that no faulty field holds one up."""

from collections.abc import Iterable, Iterator

from contracts.intake.hotline_queries import RecogniseDangers
from contracts.limits import MAX_TEXT_LENGTH
from contracts.registry.queries.reference import ListPlaces
from gateway.app_services import send_query
from gateway.place_names import NAMED_TIERS, PlaceNames

# Intake reads this much in about a tenth of a second, during which its other requests wait.
_CHARACTERS_PER_QUERY = 5_000
_OVERLAP = 200


def split_into_passages(text: str) -> list[str]:
    """Return a text in overlapping pieces, each of which fits into a report."""
    starts = range(0, max(1, len(text) - _OVERLAP), MAX_TEXT_LENGTH - _OVERLAP)
    return [text[start : start + MAX_TEXT_LENGTH].strip() for start in starts]


def find_dangers(passages: Iterable[str]) -> set[str]:
    """Return the passages that describe a danger to life, according to the district's rules."""
    worded = (each for each in dict.fromkeys(passages) if any(map(str.isalpha, each)))
    return {
        part[at] for part in _split_into_batches(worded) for at in send_query(RecogniseDangers(texts=part))
    }


def get_current_places() -> PlaceNames:
    """Return today's places, from the district to its buildings."""
    return PlaceNames(each for tier in NAMED_TIERS for each in send_query(ListPlaces(tier=tier)))


def _split_into_batches(passages: Iterable[str]) -> Iterator[tuple[str, ...]]:
    """Yield the passages in batches that are small enough for one query."""
    part, size = [], 0
    for each in passages:
        part.append(each)
        size += len(each)
        if size >= _CHARACTERS_PER_QUERY:
            yield tuple(part)
            part, size = [], 0
    if part:
        yield tuple(part)
