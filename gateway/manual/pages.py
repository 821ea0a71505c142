"""Renders the manual's Markdown files."""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import pairwise
from pathlib import Path

import msgspec
from markdown_it import MarkdownIt
from markdown_it.token import Token
from PIL import Image

from chassis.refusal import NotFound

FOLDER = Path(__file__).resolve().parents[2] / "docs" / "user"
CHINESE = ".zh-CN"
CHINESE_INDEX, ENGLISH_INDEX = "README", "README.en"
_HEAD = re.compile(r"# (?P<title>.+)\n\n\[.+\]\((?P<translation>.+)\.md\)\n")
_WITHIN_MANUAL = re.compile(r"(?:(?P<page>[\w.-]+)\.md)?(?P<fragment>#.+)?")


class Page(msgspec.Struct, frozen=True, kw_only=True):
    """A page in one language. `sections` has its headings by their anchors, in order."""

    title: str
    is_chinese: bool
    translation: str
    sections: Mapping[str, str]
    html: str


@cache
def load_page(name: str) -> Page:
    """Return a page by its file's name without `.md`. Raises: NotFound."""
    if name not in {each.stem for each in FOLDER.glob("*.md")}:
        raise NotFound
    text = (FOLDER / f"{name}.md").read_text(encoding="utf-8")
    head = _HEAD.match(text)
    assert head, "A page begins with its title and a link to its translation."
    markdown = MarkdownIt("commonmark", {"html": False}).enable("table")
    tokens = markdown.parse(text[head.end() :])
    sections = {}
    for opening, content in pairwise(tokens):
        if opening.type == "heading_open":
            opening.attrs["id"] = anchor = _build_anchor(content.content)
            sections[anchor] = content.content
        if content.children:
            content.children = list(_rewrite_links(content.children))
    return Page(
        title=head["title"],
        is_chinese=name == CHINESE_INDEX or name.endswith(CHINESE),
        translation=head["translation"],
        sections=sections,
        html=markdown.renderer.render(tokens, markdown.options, {}),
    )


def _build_anchor(heading: str) -> str:
    """Return the anchor that GitHub gives a heading, so that one link works in both places."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def _rewrite_links(tokens: list[Token]) -> Iterator[Token]:
    """Rewrite a page's links to point at the served pages.

    A link that leads outside the manual becomes plain text, because the user's network may have no internet
    access.
    """
    target = None
    for token in tokens:
        if token.type == "link_open" and (target := _WITHIN_MANUAL.fullmatch(str(token.attrs["href"]))):
            token.attrs["href"] = target.expand(r"\g<page>\g<fragment>")
        if token.type == "image":
            yield from _render_picture(token)
        elif target or token.tag != "a":
            yield token


def _render_picture(token: Token) -> list[Token]:
    """Link a picture to its full size, and reserve its space so that the text does not move as it loads."""
    source = str(token.attrs["src"])
    with Image.open(FOLDER / source) as picture:
        width, height = picture.size
    shape = "upright" if height > width else "landscape"
    token.attrs.update({"width": width, "height": height, "loading": "lazy", "class": shape})
    return [Token("link_open", "a", 1, attrs={"href": source}), token, Token("link_close", "a", -1)]
