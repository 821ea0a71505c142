"""The stored files of a report that is sent as confidential or anonymous tell neither place nor device."""

from io import BytesIO
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa
from PIL import Image

from gateway.app import create_app
from gateway.app_services import app_services_of, close
from gateway.background.stripper import strip_files
from gateway.settings import GatewaySettings
from services.registry.demo import HOME_GRID, RESIDENT
from tests.component.gateway.pictures import a_photo_that_knows_where
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, NOW, Desk
from tests.support.videos import an_iphone_video

PHOTO = a_photo_that_knows_where(orientation=6)


class Reporter(Desk):
    """The demo's resident, and what the gateway keeps of her files."""

    def __init__(self, app, cell):
        super().__init__(app, cell)
        self.services = app_services_of(app)

    def upload(self, content=PHOTO):
        return self._client.upload(f"{API}/media", "file", content, token=self._token(RESIDENT))["media_id"]

    def report(self, media_id, **more):
        body = {"grid": HOME_GRID, "text": f"楼下堆了建筑垃圾 {uuid4().hex[:4]}", "evidence": [media_id]}
        body |= {"occurred_at": NOW.isoformat(), "channel": "app"}
        return f"/cases/{self.post(RESIDENT, '/cases', body | more)['case_id']}"

    def locate(self, media_id):
        (upload,) = self.services.uploads.find([UUID(media_id)]).values()
        return self.services.storage.locate(upload.original_path)

    def tells(self, media_id):
        """Whether the original names the device, and whether the database has the position, in the end."""
        strip_files(self.services.database, self.services.storage, self.cell)
        (upload,) = self.services.uploads.find([UUID(media_id)]).values()
        has_position = self.services.uploads.capture(upload).latitude_deg is not None
        return b"canary-camera" in self.locate(media_id).read_bytes(), has_position


@pytest.fixture(scope="module")
def reporter(urls, cell, tmp_path_factory):
    settings = GatewaySettings(database_url=urls["gateway"], media_dir=str(tmp_path_factory.mktemp("media")))
    app = create_app(settings, cell)
    yield Reporter(app, cell)
    close(app)


@pytest.mark.parametrize("secrecy", [{"confidential": True}, {"anonymous": True}])
def test_the_original_loses_position_and_device_and_keeps_its_picture(reporter, secrecy):
    media_id = reporter.upload()
    assert reporter.tells(media_id) == (True, True)

    case = reporter.report(media_id, **secrecy)

    assert reporter.tells(media_id) == (False, False)
    assert Image.open(reporter.locate(media_id)).tobytes() == Image.open(BytesIO(PHOTO)).tobytes()
    assert reporter.get(DISPATCHER, f"{case}/evidence")["items"][0]["url"]
    assert reporter.count("intake", "file_to_strip") == 0


def test_a_later_mark_changes_no_file_but_what_is_added_after_it_is_stripped(reporter):
    first, added = reporter.upload(), reporter.upload()
    case = reporter.report(first)

    reporter.post(RESIDENT, f"{case}/confidentiality", {})
    reporter.post(RESIDENT, f"{case}/evidence", {"evidence": [added]})
    reporter.post(DISPATCHER, f"{case}/split", {"text": "楼下还有一盏路灯不亮"})

    assert (reporter.tells(first), reporter.tells(added)) == ((True, True), (False, False))
    assert reporter.locate(first).read_bytes() == PHOTO


def test_the_original_of_a_video_gives_way_to_the_served_one(reporter, tmp_path):
    media_id = reporter.upload(an_iphone_video(tmp_path).read_bytes())
    assert reporter.tells(media_id) == (True, True)

    reporter.report(media_id, confidential=True)

    assert reporter.tells(media_id) == (False, False)


def test_a_file_that_cannot_be_read_holds_up_no_other_and_is_tried_again(reporter):
    damaged, whole = reporter.upload(), reporter.upload()
    reporter.locate(damaged).write_bytes(b"canary-camera")
    for each in (damaged, whole):
        reporter.report(each, confidential=True)
    assert (reporter.tells(damaged), reporter.tells(whole)) == ((True, False), (False, False))

    reporter.locate(damaged).write_bytes(PHOTO)
    with reporter.cell.databases["intake"].autocommitting() as connection:
        connection.execute(sa.text("UPDATE file_to_strip SET due_at = now()"))

    assert reporter.tells(damaged) == (False, False)
