"""What differs in the formats 1 to 3; see docs/reference/publication.md."""

from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter

from qiaotou_verifier.cases import amend
from qiaotou_verifier.files import Object


def convert_entry(entry: Object) -> Object:
    """Return an entry as it was recorded, with its grid as its place."""
    if "recorded" in entry:
        return entry | {"late": False, "facts": entry["recorded"]}
    facts = entry["facts"]
    return entry | {"facts": facts | {"place": facts["grid"]}} if "grid" in facts else entry


def check_entries(entries: list[Object], community_of: dict[str, str]) -> Iterator[str]:
    """Yield where entries repeat their community or their later corrections wrongly."""
    for number, group in groupby(entries, key=itemgetter("number")):
        life = list(group)
        facts = life[0]["facts"]
        if community_of.get(facts.get("grid"), "") != facts.get("community"):
            yield f"{number}: its grid is not its community's"
        try:
            holds = amend([convert_entry(each) for each in life])[1:] == life[1:]
        except LookupError:
            holds = False
        if not holds:
            yield f"{number}: an entry does not say what its later corrections say"
