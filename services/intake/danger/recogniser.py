"""Recognises a present danger to life in a text, using a district's rules. Pure.

Every rule is tried at every position, and only nearby words can cancel a match. There is no overall score, so
an address or a long story does not dilute a danger.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from chassis.refusal import Refusal
from contracts.intake.views.danger import ContextWords, DangerRule, DangerRules
from services.intake.danger.patterns import (
    CLAUSE_ENDS,
    Line,
    NotationError,
    any_of,
    normalised,
    parse_line,
    words_of,
)
from services.intake.danger.resemblance import resembling_passage

# Distances in Chinese characters.
NEARBY, BEFORE, AFTER, NEXT_TO = 40, 16, 20, 1
_LETTERS_PER_CHARACTER = 3
# Of all expressions together: about three times the built-in rules.
_LARGEST = 250_000
_CLAUSE_END = re.compile(f"[{CLAUSE_ENDS}]")
_HAN = re.compile("[\u4e00-\u9fff]")
# People type blanks in place of commas, and sometimes inside of words.
_BLANKS = re.compile("(?<=[\u4e00-\u9fff])[ \t]+(?=[\u4e00-\u9fff])")
_BLANK = "□"
_DATE = re.compile("[0-9一二三四五六七八九十两半年月份日号周春夏秋冬天初底早晚上下午夜里点多的时候 ]*")


class UnreadableRule(Refusal):
    """A line of a rule does not follow the notation, or the rules are too large."""

    code = "unreadable_rule"


class Recognition(NamedTuple):
    """The words that indicate a danger, and the matching rule; `rule` is None if the model found them."""

    words: str
    rule: str | None = None
    category: str | None = None


class _MatchSite(NamedTuple):
    """A regex match with access to its surrounding text; `scale` widens distances in Latin script."""

    match: re.Match[str]
    scale: int

    def around(self, distance: int) -> str:
        """Return the match with `distance` characters (scaled) on either side."""
        reach = distance * self.scale
        return self.match.string[max(0, self.match.start() - reach) : self.match.end() + reach]

    def before(self, distance: int) -> str:
        """Return the `distance` characters (scaled) before the match."""
        start = self.match.start()
        return self.match.string[max(0, start - distance * self.scale) : start]

    def after(self, distance: int) -> str:
        """Return the `distance` characters (scaled) after the match."""
        end = self.match.end()
        return self.match.string[end : end + distance * self.scale]


class Recogniser:
    """A district's rules, compiled. Raises: UnreadableRule."""

    def __init__(self, rules: DangerRules) -> None:
        self.other_category = rules.category
        self._with_examples = rules.examples
        self._lines = list(_parse_rules(rules))
        self._context = _Context(rules.context)
        self._spellings = {
            wrong: normalised(each.name) for each in rules.misspellings for wrong in words_of(each.words)
        }
        self._misspelt = any_of(self._spellings)
        self._harmless = any_of(words_of(rules.context.harmless))

    def recognise(self, *texts: str) -> Recognition | None:
        """Return the first rule match in any text, or else a passage that resembles the examples."""
        plain = [normalised(each) for each in texts if each]
        readings = dict.fromkeys(_BLANKS.sub(joint, each) for each in plain for joint in (",", ""))
        found = next(filter(None, (self._first_match(self._fix_spelling(each)) for each in readings)), None)
        if found is None and self._with_examples:
            passages = (resembling_passage(self._fix_spelling(each)) for each in plain)
            return next((Recognition(each) for each in passages if each), None)
        return found

    def _fix_spelling(self, text: str) -> str:
        """Correct known misspellings, and blank out phrases that are known to be harmless."""
        spelt = self._misspelt.sub(lambda found: self._spellings[found[0]], text)
        return self._harmless.sub(lambda found: _BLANK * len(found[0]), spelt)

    def _first_match(self, text: str) -> Recognition | None:
        for rule, line in self._lines:
            for match in line.event.finditer(text):
                site = _MatchSite(match, 1 if _HAN.search(match[0]) else _LETTERS_PER_CHARACTER)
                if _meets_conditions(line, site) and self._context.is_present(site):
                    return Recognition(match[0], rule.name, rule.category)
        return None


def _parse_rules(rules: DangerRules) -> Iterator[tuple[DangerRule, Line]]:
    lists, size = {normalised(each.name).strip(): words_of(each.words) for each in rules.lists}, 0
    for rule in rules.rules:
        for number, text in enumerate(rule.lines, start=1):
            try:
                line = parse_line(text, lists)
            except NotationError as error:
                raise UnreadableRule(rule=rule.name, line=number, why=error.cause) from error
            size += line.size
            if size > _LARGEST:
                raise UnreadableRule(rule=rule.name, line=number, why="rules_too_large")
            yield rule, line


def _meets_conditions(line: Line, site: _MatchSite) -> bool:
    """Return whether all required words, and no excluded words, occur near a match."""
    nearby, close = site.around(NEARBY), site.around(BEFORE)
    return all(each.search(nearby) for each in line.required) and not any(
        each.search(close) for each in line.excluded
    )


class _Context:
    """Patterns for the context words that show whether an event is real and happening now."""

    def __init__(self, words: ContextWords) -> None:
        self._denial, self._possibility, self._topic = _compile_word_lists(
            words.denial, words.possibility, words.topic
        )
        self._past, self._recent, self._over = _compile_word_lists(words.past, words.recent, words.over)
        self._present, self._urgency = _compile_word_lists(words.present, words.urgency)

    def is_present(self, site: _MatchSite) -> bool:
        """Return whether the matched event is happening now; a call for help overrides any doubt."""
        if self._is_denied(site) or self._is_topic(site):
            return False
        if self._urgency.search(site.around(NEARBY)):
            return True
        return not (self._is_possibility(site) or self._is_past(site) or self._is_over(site))

    def _is_denied(self, site: _MatchSite) -> bool:
        """Return whether a negation occurs inside the match or just before it."""
        if any(self._denial.search(gap) for gap in site.match.groups("")):
            return True
        clause = _last_clause(site.before(BEFORE))
        return any(len(clause) - each.end() < NEXT_TO * site.scale for each in self._denial.finditer(clause))

    def _is_topic(self, site: _MatchSite) -> bool:
        """Return whether the next word makes the match a mere topic rather than an event."""
        following = self._topic.search(_CLAUSE_END.split(site.after(BEFORE))[0])
        return following is not None and following.start() <= NEXT_TO * site.scale

    def _is_possibility(self, site: _MatchSite) -> bool:
        """Return whether the matched event is described as only possible."""
        return self._marker_applies(self._possibility, _last_clause(site.before(BEFORE)), site)

    def _is_past(self, site: _MatchSite) -> bool:
        """Return whether the matched event is described as having happened in the past."""
        earlier, clause = ["", *_CLAUSE_END.split(site.before(NEARBY))][-2:]
        # A date often stands apart: "去年冬天，楼里起火".
        is_date = _DATE.fullmatch(self._recent.sub("", self._past.sub("", earlier)))
        lead = (earlier if is_date else "") + clause[-BEFORE * site.scale :]
        if self._marker_applies(self._past, lead, site):
            return True
        return bool(self._recent.search(lead)) and not self._present.search(site.around(NEARBY))

    def _is_over(self, site: _MatchSite) -> bool:
        """Return whether the text after the match says that the event has ended."""
        following = site.after(AFTER)
        ended = self._over.search(following)
        return ended is not None and not self._present.search(following, ended.end())

    def _marker_applies(self, marker: re.Pattern[str], lead: str, site: _MatchSite) -> bool:
        """Return whether a marker occurs before or inside the match, with no word for 'now' after it."""
        text = lead + "".join(site.match.groups(""))
        ends = [each.end() for each in marker.finditer(text)]
        return bool(ends) and not self._present.search(text[ends[-1] :] + site.match[0])


def _compile_word_lists(*lists: str) -> list[re.Pattern[str]]:
    return [any_of(words_of(each)) for each in lists]


def _last_clause(text: str) -> str:
    return _CLAUSE_END.split(text)[-1]
