"""The words by which an outage is recognised. They are in `supplies.toml`, which explains their kinds."""

import re
import tomllib
from functools import cache
from pathlib import Path

from contracts.intake.views.incidents import Supply
from services.intake.recognition.patterns import compile_any_word, normalise, parse_line, split_alternatives
from services.intake.recognition.resemblance import split_passages

SUPPLIES: tuple[Supply, ...] = tuple(each for each in Supply if each is not Supply.NONE)
_READ_LENGTH = 500
_SPACE_IN_CHINESE = re.compile(r"(?<=[停断没]) +(?=[水电暖气])")
_HINTS = ("outage", "implied", "mention", "household", "absence", "doubt")


class Vocabulary:
    """The parsed word lists."""

    def __init__(self) -> None:
        data = tomllib.loads(Path(__file__).with_name("supplies.toml").read_text(encoding="utf-8"))
        lists = {name: split_alternatives(words) for name, words in data["lists"].items()}
        self._meant = {
            slip: word for word, slips in data["spellings"].items() for slip in split_alternatives(slips)
        }
        self._slips = compile_any_word(self._meant)
        self._unrelated = compile_any_word(split_alternatives(data["unrelated"]))
        self._plain = frozenset(data["plain"] + "0123456789") - {"\n"}
        self._characters = {each: data[each].pop("character") for each in SUPPLIES}
        self._lines = {
            (supply, kind): [
                parse_line(line, lists) for line in (*data["any"].get(kind, ()), *data[supply].get(kind, ()))
            ]
            for supply in SUPPLIES
            for kind in {*data["any"], *data[supply]}
        }

    def clean(self, text: str) -> str:
        """Return a text with its slips corrected and its misleading words blanked out."""
        said = _SPACE_IN_CHINESE.sub("", normalise(text[:_READ_LENGTH]))
        for _ in range(2):  # One correction can reveal another: 沒有 becomes 没有, and then 没.
            said = self._slips.sub(lambda slip: self._meant[slip[0]], said)
        return self._unrelated.sub("_", said)

    def has(self, supply: Supply, kind: str, said: str) -> bool:
        """Return whether a cleaned text meets one of a supply's lines of this kind."""
        return any(
            line.event.search(said)
            and all(each.search(said) for each in line.required)
            and not any(each.search(said) for each in line.excluded)
            for line in self._lines[supply, kind]
        )

    def list_features(self, supply: Supply, said: str) -> list[frozenset[str]]:
        """Return the features of each passage of a cleaned text: its tokens and the kinds of lines met."""
        met = {kind for kind in _HINTS if self.has(supply, kind, said)}
        following = re.findall(rf"(?<![来暖]){self._characters[supply]}(?=(\w?))", said)
        if any(not each or each in self._plain for each in following):
            met.add("mention")
        marks = {f"<{each}>" for each in met}
        if "absence" in met and "doubt" not in met:
            marks |= {f"<no {each}>" for each in met & {"mention", "household"}}
        return [features | marks for _, features in split_passages(said)]

    def is_bare(self, supply: Supply, clause: str) -> bool:
        """Return whether a clause says that something is off, without saying what."""
        return self._plain.issuperset(clause) and self.has(supply, "bare", clause)

    def find_only(self, kind: str, text: str) -> Supply | None:
        """Return the supply whose lines of this kind a text meets, if there is just one."""
        said = self.clean(text)
        found = [each for each in SUPPLIES if self.has(each, kind, said)]
        return found[0] if len(found) == 1 else None


@cache
def load_vocabulary() -> Vocabulary:
    """Return the vocabulary, which is parsed once."""
    return Vocabulary()
