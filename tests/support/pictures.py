"""Screenshots for the documentation."""

from pathlib import Path

from playwright.sync_api import Page


def retake(page: Page, picture: Path, *, full_page: bool = False) -> None:
    """Replace a picture that the documentation has. To add one, create an empty file of its name first."""
    if picture.exists():
        page.screenshot(path=picture, full_page=full_page)
