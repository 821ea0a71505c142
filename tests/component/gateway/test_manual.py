"""The user manual as the gateway serves it: to anybody, with no service running."""

import re
from urllib.parse import unquote, urljoin

import pytest

from gateway.manual.pages import FOLDER
from gateway.manual.screens import load_screens
from tests.component.gateway.cell import Cell

MANUAL = "/public/manual/"


def fetch(cell: Cell, address: str):
    return cell.app.test_client().get(address, headers={"Accept": "text/html"}, buffered=True)


def section(cell: Cell, screen: str, roles: str, language: str) -> str:
    return unquote(fetch(cell, f"{MANUAL}?screen={screen}&roles={roles}&lang={language}").location)


def exists(cell: Cell, address: str) -> bool:
    path, _, anchor = unquote(address).partition("#")
    answer = fetch(cell, path)
    return answer.status_code == 200 and (not anchor or f'id="{anchor}"' in answer.text)


def test_every_screen_has_a_section_for_every_role_in_both_languages(cell: Cell) -> None:
    sections = {
        section(cell, screen.replace(":id", "17"), role, language)
        for screen, entry in load_screens().items()
        for role in ("archivist", *(entry if isinstance(entry, dict) else ()))
        for language in ("zh", "en")
    }
    assert [each for each in sections if "#" not in each or not exists(cell, each)] == []


@pytest.mark.parametrize(
    ("screen", "roles", "language", "expected"),
    [
        ("/desk/window", "hotline", "zh", "hotline.zh-CN#登记来电"),
        ("/desk/window/", "committee,clerk", "en", "clerk#the-one-window"),
        ("/cases/17", "", "zh", "resident.zh-CN#看进展"),
        ("/", "grid_worker", "zh", "grid-worker.zh-CN#安排一天的工作"),
        ("/unknown", "", "en", "README.en"),
        ("", "", "zh", "README"),
    ],
)
def test_the_section_follows_role_and_language(cell: Cell, screen, roles, language, expected) -> None:
    assert section(cell, screen, roles, language) == MANUAL + expected


def test_every_link_and_picture_is_served_by_the_gateway_itself(cell: Cell) -> None:
    pages = {MANUAL + each.stem for each in FOLDER.glob("*.md")}
    targets = {
        urljoin(page, target)
        for page in pages
        for target in re.findall(r'(?:href|src)="(.*?)"', fetch(cell, page).text)
    }
    assert pages | {f"{MANUAL}images/{each.name}" for each in FOLDER.glob("images/*")} <= targets
    assert [each for each in targets if not each.startswith("/") or not exists(cell, each)] == []


@pytest.mark.parametrize("name", ["nobody", "resident.md", "images/none.webp", "images/.."])
def test_what_is_not_in_the_manual_is_not_found(cell: Cell, name: str) -> None:
    assert fetch(cell, MANUAL + name).status_code == 404


def test_every_column_has_a_heading_for_screen_readers(cell: Cell) -> None:
    assert [
        each.name for each in FOLDER.glob("*.md") if "<th></th>" in fetch(cell, MANUAL + each.stem).text
    ] == []
