"""The retention rule for media, over the real databases of the gateway, intake and dispatch."""

from contextlib import closing
from datetime import timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from contracts.intake.commands.cases import ArchiveCase
from contracts.intake.erasure import FilesInOrders, ResultFile
from contracts.intake.erasure_queries import FindExpiredFiles
from contracts.intake.queries import GetSeal
from contracts.vocabulary import Evidence
from gateway.app_services import app_services_of
from gateway.background.expiry import MediaExpiry
from gateway.media.repository import SqlUploads
from gateway.media.storage import list_files_below
from services.intake.erasure.expiry import list_expired_files
from tests.component.gateway.cell import Cell
from tests.component.gateway.pictures import PDF, a_photo
from tests.component.gateway.test_links import held, listed, tell
from tests.integration.intake import district
from tests.integration.intake.district import DONE, PHOTO, move_clock, receipt, reported
from tests.integration.intake.erasure.test_erasure import SYSTEM, Services
from tests.support.patience import patient_database

LATER = timedelta(days=366)


def archive(intake, case):
    steps = (
        (district.a_check(case), district.WORKER),
        (district.a_good_answer(case), district.CLERK),
        (ArchiveCase(command_id=uuid4(), case_id=case.case_id), district.ARCHIVIST),
    )
    return [receipt(intake.ask(step)[0]) for step in steps][-1]


def expired(intake, *files, **in_orders):
    media_ids = tuple(each.media_id for each in files)
    query = FindExpiredFiles(media_ids=media_ids, days=365, in_orders=FilesInOrders(**in_orders))
    found = list_expired_files(intake.database, SYSTEM, query)
    return [each for each in files if each.media_id in found]


def execute(database, statement, *values):
    with database.engine.begin() as connection:
        connection.exec_driver_sql(statement, values)


def test_a_file_expires_once_every_case_that_has_it_is_long_archived(intake):
    case, unknown = archive(intake, district.answered(intake)), replace(PHOTO, media_id=uuid4())
    still_open = reported(intake)
    assert expired(intake, PHOTO, DONE) == []
    move_clock(intake, LATER)
    assert expired(intake, PHOTO, DONE, unknown) == [DONE]
    assert expired(intake, DONE, supervised=(case.case_id,)) == []
    results = (
        ResultFile(media_id=DONE.media_id, case_id=still_open.case_id),
        ResultFile(media_id=unknown.media_id, case_id=case.case_id),
    )
    assert expired(intake, DONE, unknown, results=results) == [unknown]
    execute(intake.database, "UPDATE cases SET released_picture = %s", DONE.media_id)
    assert expired(intake, DONE) == []


def test_merged_reports_and_their_main_case_keep_each_others_files(intake):
    photo = replace(PHOTO, media_id=uuid4())
    main, merged = district.answered(intake), reported(intake, district.NEIGHBOUR, evidence=(photo,))
    receipt(intake.ask((district.a_merging(merged, main), district.DISPATCHER))[0])
    move_clock(intake, LATER)
    assert expired(intake, photo) == []
    archive(intake, main)
    move_clock(intake, 2 * LATER)
    assert expired(intake, photo, DONE) == [photo, DONE]
    execute(intake.database, "UPDATE cases SET confidential_by = 'reporter' WHERE master_id IS NOT NULL")
    assert expired(intake, DONE) == []


def test_an_expired_photo_leaves_the_disk_and_its_case_says_so(intake, database, tmp_path, monkeypatch):
    with (
        closing(patient_database(database("gateway"), source="gateway")) as gateway,
        closing(patient_database(database("dispatch"), source="dispatch")) as dispatch,
    ):
        cell, rows = Cell(tmp_path), SqlUploads(gateway)
        app, services = app_services_of(cell.app), Services(intake=intake.database, dispatch=dispatch)
        monkeypatch.setattr(app.uploads, "_repository", rows)
        files = [held(cell, each) for each in (a_photo(), a_photo(), a_photo(), PDF)]
        _, of_hearing, used_again, _ = ids = [each.media_id for each in files]
        evidence = tuple(
            Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in files
        )
        case = archive(intake, district.answered(intake, evidence=evidence))
        seal = services.read(GetSeal(case_id=case.case_id))
        execute(gateway, "UPDATE uploads SET is_used = true, created_at = now() - interval '400 days'")
        rows.put_on_record([of_hearing])
        rows.use([used_again])
        move_clock(intake, LATER)

        assert MediaExpiry(gateway, app.storage, services, days=0).delete_expired() == 0
        expiry = MediaExpiry(gateway, app.storage, services, days=365)
        services.fails_at = FindExpiredFiles
        with pytest.raises(TimeoutError):
            expiry.delete_expired()
        services.fails_at = ()
        execute(gateway, "UPDATE uploads SET review_at = review_at - interval '1 hour'")
        assert [expiry.delete_expired(), expiry.delete_expired()] == [1, 0]

        kept = {app.storage.locate(path) for each in rows.find(ids).values() for path in each.paths()}
        assert set(list_files_below(cell.media_dir)) == kept
        tell(cell, *files)
        shown = [(bool(each["url"]), bool(each["deleted_at"])) for each in listed(cell)]
        assert shown == [(False, True), *[(True, False)] * 3]
        assert services.read(GetSeal(case_id=case.case_id)) == seal
