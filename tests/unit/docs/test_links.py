"""Every link leads to a page, and to a heading where it names one. Every picture is shown."""

import re
from pathlib import Path

import pytest

REPOSITORY = Path(__file__).parents[3]
PAGES = sorted(
    [
        *REPOSITORY.glob("*.md"),
        *REPOSITORY.glob("docs/**/*.md"),
        *REPOSITORY.glob("clients/*/*.md"),
        REPOSITORY / "tests" / "released" / "README.md",
    ]
)
LINK = re.compile(r"\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)")
IMAGE = re.compile(r'<img src="([^"]+)"')


def targets_of(page: Path) -> list[str]:
    """Return the relative paths of a page's links and pictures."""
    text = page.read_text(encoding="utf-8")
    return [*(name for name, _ in LINK.findall(text)), *IMAGE.findall(text)]


def anchors_of(page: Path) -> set[str]:
    """Return the anchors that GitHub gives to the headings of a page."""
    headings = re.findall(r"^#+ (.+)$", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(REPOSITORY)))
def test_every_link_leads_somewhere(page: Path) -> None:
    links = LINK.findall(page.read_text(encoding="utf-8"))
    assert [name for name in targets_of(page) if not (page.parent / name).exists()] == []
    anchors = [(page.parent / name if name else page, anchor) for name, anchor in links if anchor]
    assert [f"{target.name}#{anchor}" for target, anchor in anchors if anchor not in anchors_of(target)] == []


def test_every_picture_is_shown_on_a_page() -> None:
    shown = {(page.parent / name).resolve() for page in PAGES for name in targets_of(page)}
    pictures = {path.resolve() for path in REPOSITORY.glob("docs/images/**/*") if path.is_file()}
    assert pictures
    assert sorted(pictures - shown) == []
