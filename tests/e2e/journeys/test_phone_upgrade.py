"""What the client of a release has stored on a phone opens in today's client, and is sent.

The released clients are taken from the repository's history.
"""

import subprocess
import tarfile
from io import BytesIO
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.e2e.district import WORKER, a_word, eventually, new_session
from tests.e2e.phone import WAIT_MS, found, handset
from tests.e2e.phone_storage import stored_text
from tools.web import DIST

pytestmark = pytest.mark.extended

COMMITS = ("9834710", "6c2e654", "f34d31a", "2aa103c")


def extract_client(commit: str, folder: Path) -> Path:
    command = ["git", "archive", f"{commit}:web/dist"]
    archive = subprocess.run(command, cwd=DIST.parents[1], check=True, capture_output=True).stdout
    with tarfile.open(fileobj=BytesIO(archive)) as files:
        files.extractall(folder)  # noqa: S202
    return folder


def upgrade_from(client, district, browser):
    photo = client / "photo.jpg"
    Image.effect_noise((320, 240), 60).save(photo)
    unsent, draft = f"{a_word()}门口的路灯不亮。", f"{a_word()}门口的井盖松了。"

    def serve_release(route):
        path = urlsplit(route.request.url).path
        if not path.startswith("/api/"):
            file = client / path[1:]
            route.fulfill(path=file if file.is_file() else client / "index.html")
        elif route.request.method == "GET":
            route.fallback()
        else:
            route.abort()

    with handset(browser, district.base, service_workers="block") as phone:
        phone.use_session(new_session(district.base, WORKER))
        phone.context.route("**/*", serve_release)
        page = phone.open("/report")
        page.locator("input[type=file]").first.set_input_files(photo)
        page.locator(".shot").wait_for()
        page.fill("#text", unsent)
        page.locator("form button.main").click()
        page.get_by_text("等待发送").first.wait_for()
        phone.open("/report").fill("#text", draft)
        eventually(lambda: stored_text(page), lambda stored: draft in stored)

        page.goto("about:blank")
        phone.context.unroute_all(behavior="ignoreErrors")
        phone.open("/report")
        expect(page.locator("form.report #text")).to_have_value(draft, timeout=WAIT_MS)
        page.locator("form button.main").click()
        worker = district.person(WORKER)
        [case_id] = eventually(lambda: found(worker, unsent), bool)
        assert len(worker.get(f"/cases/{case_id}/evidence").json()["items"]) == 1
        assert len(eventually(lambda: found(worker, draft), bool)) == 1


def test_an_unsent_report_and_a_draft_outlast_an_upgrade_from_every_release(district, browser, tmp_path):
    for commit in COMMITS:
        upgrade_from(extract_client(commit, tmp_path / commit), district, browser)
