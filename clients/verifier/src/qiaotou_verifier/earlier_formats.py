"""What differs in the formats 1 to 3; see docs/reference/publication.md."""

from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter

from qiaotou_verifier.cases import amend
from qiaotou_verifier.files import Object


def convert_entry(entry: Object) -> Object:
    """Return an entry in the current format, which has the facts as first recorded, and `place` for `grid`.

    In the earlier formats, an entry that was corrected later keeps its first facts in `recorded`.
    """
    if "recorded" in entry:
        return entry | {"late": False, "facts": entry["recorded"]}
    facts = entry["facts"]
    return entry | {"facts": facts | {"place": facts["grid"]}} if "grid" in facts else entry


def check_entries(entries: list[Object], community_of: dict[str, str]) -> Iterator[str]:
    """Yield a fault for each case that contradicts itself in what the earlier formats say twice.

    A report names both its grid and its community, and a corrected entry repeats its correction's facts.
    """
    for number, group in groupby(entries, key=itemgetter("number")):
        life = list(group)
        report = life[0]["facts"]
        if community_of.get(report.get("grid"), "") != report.get("community"):
            yield f"{number}: its grid is not its community's"
        try:
            amended = amend([convert_entry(each) for each in life])
            # The report is left out, since converting it adds `place`.
            holds = amended[1:] == life[1:]
        except LookupError:
            holds = False
        if not holds:
            yield f"{number}: an entry does not say what its later corrections say"
