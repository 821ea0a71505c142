"""The manual is in users' terms, with pictures that can be taken again."""

import re

from gateway.manual.pages import FOLDER
from tests.pictures import PICTURES, SUFFIXES

PAGES = {each.name: each.read_text("utf-8") for each in FOLDER.glob("*.md")}


def test_nothing_but_keys_and_masks_is_written_as_code() -> None:
    code = {each for text in PAGES.values() for each in re.findall(r"`([^`]+)`", text)}
    assert {each for each in code if len(each) > 1} == {"****"}


def test_the_pictures_are_those_of_the_table_and_small() -> None:
    shown = {each for text in PAGES.values() for each in re.findall(r"\(images/(.+?)\)", text)}
    sizes = {each.name: each.stat().st_size for each in FOLDER.glob("images/*")}
    assert shown == set(sizes) == {name + suffix for name in PICTURES for suffix in SUFFIXES.values()}
    assert max(sizes.values()) < 120_000
