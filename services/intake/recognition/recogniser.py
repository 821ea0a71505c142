"""Recognises a present danger to life in a text, using a district's rules. Pure.

Every rule is tried at every position, and only nearby words can cancel a match. There is no overall score, so
an address or a long story does not dilute a danger.
"""

import re
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

from msgspec import UNSET

from chassis.refusal import Refusal
from contracts.categories import Purpose
from contracts.intake.views.danger import ContextWords, DangerRule, DangerRules
from services.intake.recognition.defaults import load_advice_purposes, load_default_rules
from services.intake.recognition.patterns import (
    CLAUSE_ENDS,
    Line,
    NotationError,
    compile_any_word,
    list_fragments,
    normalise,
    parse_line,
    split_alternatives,
)
from services.intake.recognition.quantities import restate_quantities
from services.intake.recognition.resemblance import find_alarming_passage, is_worth_reading_first

# Distances in Chinese characters.
SENTENCE, NEARBY, BEFORE, AFTER, NEXT_TO = 80, 40, 16, 20, 1
_LETTERS_PER_CHARACTER = 3
# Somebody who needs help now seldom writes more than this.
MAX_CALL_LENGTH = 120
# The limit for the length of all expressions together is about three times that of the built-in rules.
_MAX_TOTAL_SIZE = 250_000
_CLAUSE_END = re.compile(f"[{CLAUSE_ENDS}]")
_SENTENCE_END = re.compile("[。!?\n]|\\. ")
_HAN = re.compile("[\u4e00-\u9fff]")
# People type blanks in place of commas, and sometimes inside of words.
_BLANKS = re.compile("(?<=[\u4e00-\u9fff])[ \t]+(?=[\u4e00-\u9fff])")
_BLANK = "□"
_DATE = re.compile("[0-9一二三四五六七八九十两半年月份日号周春夏秋冬天初底早晚上下午夜里点多的时候 ]*")


class UnreadableRule(Refusal):
    """A line of a rule does not follow the notation, or the rules are too large."""

    code = "unreadable_rule"


class Recognition(NamedTuple):
    """The words that indicate a danger, and the matching rule; `rule` is None if the model found them.

    `certain` is true if a rule matches in a short text, or in a long text that also calls for help. `public`
    is false if any matching rule sets it to false, and None if no matching rule sets it. `purposes` are the
    kinds of danger of all the matching rules, which choose the reporter's safety advice.
    """

    words: str
    rule: str | None = None
    category: str | None = None
    certain: bool = False
    in_letter: bool = False
    public: bool | None = None
    purposes: tuple[Purpose, ...] = ()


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
    """A district's rules, compiled. Raises: UnreadableRule.

    `only_rescues` are the categories that have no other work. `general_rescue` takes a danger that nobody
    else would. `holders` are the category of each purpose.
    """

    def __init__(
        self,
        rules: DangerRules,
        only_rescues: frozenset[str] = frozenset(),
        general_rescue: str | None = None,
        holders: tuple[tuple[Purpose, str], ...] = (),
    ) -> None:
        self._purposes = {each.name: _find_purposes(each, holders) for each in rules.rules}
        self._only_rescues, self.general_rescue = only_rescues, general_rescue
        self.other_category = rules.category
        self._rescue_categories = {each.category for each in rules.rules if each.category}
        self._with_examples = rules.examples
        self._lines = list(_parse_rules(rules))
        built_in = {each.name: each.public for each in load_default_rules().rules if each.public is not UNSET}
        self._public = built_in | {each.name: each.public for each in rules.rules if each.public is not UNSET}
        self._context = _Context(rules.context)
        self._spellings = {
            wrong: normalise(each.name)
            for each in rules.misspellings
            for wrong in split_alternatives(each.words)
        }
        self._misspelt = compile_any_word(self._spellings)
        self._harmless = compile_any_word(split_alternatives(rules.context.harmless))

    def recognise(self, *texts: str) -> Recognition | None:
        """Return the danger that the texts describe, or None.

        A match rated as certain comes first, then a match rated as possible, and last a passage that
        resembles the example emergencies.
        """
        plain = [normalise(each) for each in texts if each]
        joined = [_BLANKS.sub(joint, each) for each in plain for joint in (",", "")]
        readings = dict.fromkeys((*joined, *map(restate_quantities, joined)))
        if found := list(chain.from_iterable(self._find_matches(self._clean(each)) for each in readings)):
            first = next((each for each in found if each.certain), found[0])
            return first._replace(
                public=min({each.public for each in found} - {None}, default=None, key=bool),
                purposes=tuple(dict.fromkeys(p for each in found for p in self._purposes[each.rule or ""])),
            )
        if self._with_examples:
            for text in map(self._clean, plain):
                if passage := find_alarming_passage(text):
                    in_letter = _is_letter(text)
                    certain = in_letter and self._context.calls_for_help(text)
                    return Recognition(passage, certain=certain, in_letter=in_letter)
        return None

    def resembles_danger(self, text: str) -> bool:
        """Return whether a text comes near enough to the example emergencies to be read before others."""
        return self._with_examples and is_worth_reading_first(self._clean(normalise(text)))

    def is_only_rescue(self, category: str | None) -> bool:
        """Return whether a category is used for nothing but rescues."""
        return category is not None and category in {*self._only_rescues, self.other_category}

    def is_rescue(self, category: str | None, found: Recognition | None) -> bool:
        """Return whether a category's department is a rescuer for the danger that was found, if any."""
        fitting = {found.category} if found and found.category else self._rescue_categories
        return category in fitting or self.is_only_rescue(category)

    def _clean(self, text: str) -> str:
        """Correct known misspellings, and blank out harmless phrases and a letter's past events."""
        spelt = self._misspelt.sub(lambda found: self._spellings[found[0]], text)
        text = self._harmless.sub(lambda found: _BLANK * len(found[0]), spelt)
        return self._context.blank_out_past(text) if _is_letter(text) else text

    def _find_matches(self, text: str) -> Iterator[Recognition]:
        in_letter = _is_letter(text)
        certain = not in_letter or self._context.calls_for_help(text)
        fragments = list_fragments(text)
        for rule, line in self._lines:
            if line.clues.isdisjoint(fragments):
                continue
            for match in line.event.finditer(text):
                site = _MatchSite(match, _get_distance_scale(match[0]))
                if _meets_conditions(line, site) and self._context.is_present(site):
                    yield Recognition(
                        match[0], rule.name, rule.category, certain, in_letter, self._public.get(rule.name)
                    )


def _find_purposes(rule: DangerRule, holders: tuple[tuple[Purpose, str], ...]) -> tuple[Purpose, ...]:
    """Return the purposes that choose a rule's safety advice.

    A built-in rule is known by its name and has a fixed purpose. Any other has those of its category:
    `holders` pairs each purpose with the code of a category that serves it.
    """
    if built_in := load_advice_purposes().get(rule.name):
        return (built_in,)
    return tuple(purpose for purpose, code in holders if code == rule.category)


def _get_distance_scale(text: str) -> int:
    return 1 if _HAN.search(text) else _LETTERS_PER_CHARACTER


def _is_letter(text: str) -> bool:
    """Return whether a text is too long for an emergency call, and so is read as a letter."""
    return len(text) > MAX_CALL_LENGTH * _get_distance_scale(text)


def _parse_rules(rules: DangerRules) -> Iterator[tuple[DangerRule, Line]]:
    lists = {normalise(each.name).strip(): split_alternatives(each.words) for each in rules.lists}
    size = 0
    for rule in rules.rules:
        for number, text in enumerate(rule.lines, start=1):
            try:
                line = parse_line(text, lists)
            except NotationError as error:
                raise UnreadableRule(rule=rule.name, line=number, why=error.cause) from error
            size += line.size
            if size > _MAX_TOTAL_SIZE:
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
        if self.calls_for_help(site.around(NEARBY)):
            return True
        return not (self._is_possibility(site) or self._is_past(site) or self._is_over(site))

    def calls_for_help(self, text: str) -> bool:
        """Return whether a text asks somebody to come at once."""
        return bool(self._urgency.search(text))

    def blank_out_past(self, letter: str) -> str:
        """Blank out a letter's past events: from 去年 to the end of its sentence, or to a word for 'now'."""
        kept = list(letter)
        for marker in self._past.finditer(letter):
            reach = marker.end() + SENTENCE * _get_distance_scale(marker[0])
            stops = (each.search(letter, marker.end(), reach) for each in (_SENTENCE_END, self._present))
            # Without a stop the letter has no sentences, and nothing says where the memory ends.
            end = min((each.start() for each in stops if each), default=marker.end())
            if not self.calls_for_help(letter[marker.end() : end + NEARBY]):
                kept[marker.end() : end] = _BLANK * (end - marker.end())
        return "".join(kept)

    def _is_denied(self, site: _MatchSite) -> bool:
        """Return whether a negation occurs inside the match or just before it."""
        if any(self._denial.search(gap) for gap in site.match.groups("")):
            return True
        clause = _get_last_clause(site.before(BEFORE))
        return any(len(clause) - each.end() < NEXT_TO * site.scale for each in self._denial.finditer(clause))

    def _is_topic(self, site: _MatchSite) -> bool:
        """Return whether the next word makes the match a mere topic rather than an event."""
        following = self._topic.search(_CLAUSE_END.split(site.after(BEFORE))[0])
        return following is not None and following.start() <= NEXT_TO * site.scale

    def _is_possibility(self, site: _MatchSite) -> bool:
        """Return whether the matched event is described as only possible."""
        return self._marker_applies(self._possibility, _get_last_clause(site.before(BEFORE)), site)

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
    return [compile_any_word(split_alternatives(each)) for each in lists]


def _get_last_clause(text: str) -> str:
    return _CLAUSE_END.split(text)[-1]
