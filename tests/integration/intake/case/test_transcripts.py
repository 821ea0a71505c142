"""Recordings go through the real queue, ffmpeg and a strict speech server, and come back as text."""

from datetime import timedelta
from uuid import uuid4

import pytest
from prometheus_client import REGISTRY

from contracts.intake.commands.cases import ClassifyCase, LiftConfidentiality, MarkConfidential
from contracts.intake.commands.corrections import AddText, RemoveEvidence
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.queries import ListCases, ListDangers, ListTriage
from contracts.intake.transcript_queries import ClaimRecording, SaveTranscript
from contracts.vocabulary import Evidence, MediaKind
from gateway.app_services import app_services_of
from gateway.background.transcriber import Transcriber
from gateway.settings import GatewaySettings
from gateway.speech.client import SpeechClient
from gateway.speech.settings import read_speech_settings
from services.intake.danger.timers import alert_for_all_unheard, confirm_all_overdue
from services.intake.transcription.jobs import PAUSES, drop_old_jobs
from tests.component.gateway.cell import Cell
from tests.component.gateway.test_links import held
from tests.integration.intake import district
from tests.integration.intake.case.test_corrections import take, view
from tests.integration.intake.district import (
    DISPATCHER,
    NEIGHBOUR,
    OFFICER,
    RESIDENT,
    WORKER,
    code_of,
    kinds,
    move_clock,
    reported,
)
from tests.integration.intake.erasure.test_erasure import SYSTEM, Services, black_out, services, tables_with
from tests.integration.intake.erasure.test_media_expiry import LATER, archive, expired
from tests.integration.intake.triage.test_triage_desk import define_complaints
from tests.support.speech_server import a_sound, serving_speech

__all__ = ["services"]
LAMP, GAS = "街口的路灯不亮了", "楼道里有很浓的煤气味"


@pytest.fixture
def desk(intake):
    return Services(intake=intake.database)


@pytest.fixture
def server():
    with serving_speech() as server:
        yield server


@pytest.fixture
def cell(tmp_path):
    return Cell(tmp_path)


@pytest.fixture
def transcriber(desk, server, cell):
    app, settings = (
        app_services_of(cell.app),
        read_speech_settings(GatewaySettings.from_env(server.variables)),
    )
    return Transcriber(desk, app.uploads.find, app.storage, SpeechClient(settings))


def a_recording():
    return Evidence(media_id=uuid4(), sha256=uuid4().hex * 2, kind=MediaKind.SOUND)


def uploaded(cell, content):
    file = held(cell, content)
    return Evidence(media_id=file.media_id, sha256=file.sha256, kind=file.kind)


def spoken(intake, sound=None, **fields):
    return reported(intake, **{"text": "", "category": None, "evidence": (sound or a_recording(),)} | fields)


def claim(desk):
    return desk.query(ClaimRecording(), context=SYSTEM)


def hear(desk, text, job=None):
    job = job or claim(desk)
    desk.query(SaveTranscript(case_id=job.case_id, media_id=job.media_id, text=text), context=SYSTEM)


def on(command, case, **fields):
    return command(command_id=uuid4(), case_id=case.case_id, **fields)


def words(intake, case, by=DISPATCHER):
    return [(each.text, each.unheard) for each in view(intake, case, by).transcripts or ()]


def listed(desk, by=DISPATCHER, **filters):
    return [each.case_id for each in desk.read(ListCases(**filters), by).items]


def count(outcome):
    return REGISTRY.get_sample_value("qiaotou_transcriptions_total", {"outcome": outcome})


def test_speech_is_suggested_a_category_and_accepted_by_classifying(intake, desk, cell, server, transcriber):
    case = spoken(intake, uploaded(cell, a_sound()))
    transcriber.transcribe_due()
    (item,) = desk.read(ListTriage()).items
    assert ([each.text for each in item.transcripts], item.text) == ([LAMP], "")
    assert (item.suggestions[0].category, listed(desk, unheard=True)) == ("0202", [case.case_id])
    assert LAMP not in str(intake.rows("SELECT convert_from(body, 'UTF8') FROM outbox"))

    (refusal,) = intake.ask((on(ClassifyCase, case, category="9999", heard="另一句"), DISPATCHER))
    assert (code_of(refusal), words(intake, case)) == ("unknown_category", [(LAMP, True)])
    take(
        intake,
        on(ClassifyCase, case, category="0202", heard="东街口的路灯不亮", expected_version=case.version),
    )
    seen = view(intake, case)
    assert (seen.state, seen.text, words(intake, case)) == ("classified", "东街口的路灯不亮", [(LAMP, False)])
    assert (listed(desk, unheard=True), len(server.heard)) == ([], 1)


def test_silence_and_noise_are_not_sent_but_one_short_cry_is(intake, cell, server, transcriber):
    sources = ("anullsrc", "anoisesrc=a=0.3:seed=1", "flite=text=help")
    cases = [spoken(intake, uploaded(cell, a_sound(each))) for each in sources]
    transcriber.transcribe_due()
    assert ([bool(words(intake, each)) for each in cases], len(server.heard)) == ([False, False, True], 1)
    assert intake.rows("SELECT FROM transcription_job") == []


def test_a_server_that_is_down_is_counted_and_tried_again_and_the_alarm_stays(
    intake, cell, server, transcriber
):
    case, before = spoken(intake, uploaded(cell, a_sound())), count("unreachable")
    server.behaviour = "hang up"
    transcriber.transcribe_due()
    assert (count("unreachable") - before, words(intake, case)) == (1, [])
    server.behaviour = "answer"
    move_clock(intake, timedelta(minutes=11))
    transcriber.transcribe_due()
    alert_for_all_unheard(intake.database)
    assert (words(intake, case), kinds(intake, case)[-1]) == ([(LAMP, True)], "recording_unheard")


def test_a_job_outlives_those_who_claim_it_a_limited_number_of_times_and_new_ones_go_first(intake, desk):
    old, claims = spoken(intake), []
    for hours in range(len(PAUSES) + 2):
        move_clock(intake, timedelta(hours=hours))
        if hours == 1:
            new = spoken(intake)
            hear(desk, LAMP)
            assert words(intake, new) == [(LAMP, True)]
        claims.append(job.case_id if (job := claim(desk)) else None)
    assert claims == [old.case_id] * (len(PAUSES) + 1) + [None]
    drop_old_jobs(intake.database)
    assert intake.rows("SELECT FROM transcription_job") == []


def test_secret_recordings_are_never_handed_out_even_if_they_became_so_while_waiting(intake, desk):
    define_complaints(intake)
    for fields in ({"confidential": True}, {"anonymous": True}, {"complaint": True}, {"text": "网格员收礼"}):
        spoken(intake, **fields)
    take(intake, on(MarkConfidential, spoken(intake)), RESIDENT)
    take(intake, on(ClassifyCase, spoken(intake), category="0702", lead="ZJJ"))
    assert claim(desk) is None
    case, job = spoken(intake), claim(desk)
    take(intake, on(MarkConfidential, case), RESIDENT)
    hear(desk, LAMP, job)
    assert words(intake, case) == []


def test_only_those_who_may_play_a_recording_read_and_find_its_transcript(intake, desk):
    case, readers = spoken(intake), (DISPATCHER, RESIDENT, WORKER, OFFICER)
    hear(desk, "路灯坏了请打13912345678")

    def find():
        return [bool(listed(desk, each, q="路灯坏了")) for each in (*readers, NEIGHBOUR)]

    assert (find(), words(intake, case, WORKER)) == ([True, True, False, False, False], [])
    take(intake, on(ClassifyCase, case, category="0202"))
    assert find() == [True, True, True, True, False]
    assert ["13912345678" in words(intake, case, each)[0][0] for each in readers] == [True, True, True, False]
    take(intake, on(MarkConfidential, case), RESIDENT)
    assert find() == [True, True, False, False, False]
    assert [bool(words(intake, case, each)) for each in readers] == [True, True, False, False]


def test_a_later_recording_waits_for_the_centre_once_its_transcript_mentions_staff(intake, desk):
    case, accusation = reported(intake, category="0202"), "网格员收了人家的烟"
    take(intake, on(AddText, case, text="请听录音", evidence=(a_recording(),)), RESIDENT)
    hear(desk, accusation)
    assert [words(intake, case, each) for each in (WORKER, DISPATCHER)] == [[], [(accusation, True)]]
    take(intake, on(LiftConfidentiality, case))
    assert words(intake, case, WORKER) == [(accusation, True)]


def test_dangerous_words_wake_the_dispatcher_and_only_a_person_confirms(intake, desk):
    case = spoken(intake)
    hear(desk, GAS)
    assert b'"suspected":true' in bytes(intake.emitted(case.case_id)[-1].data)
    move_clock(intake, timedelta(hours=1))
    confirm_all_overdue(intake.database)
    (danger,) = desk.read(ListDangers()).items
    assert (danger.status, danger.certain, danger.transcribed) == ("suspected", False, True)
    assert (danger.state, danger.text, danger.rule) == ("reported", GAS, "燃气泄漏")
    take(intake, on(ConfirmDanger, case))
    assert view(intake, case).certain


@pytest.mark.parametrize(("heard", "is_danger"), [(GAS, False), ("楼上着火了", True)])
def test_accepting_a_transcript_does_not_raise_again_the_danger_dismissed_in_it(
    intake, desk, heard, is_danger
):
    case = spoken(intake)
    hear(desk, GAS)
    take(intake, on(DismissDanger, case))
    take(intake, on(ClassifyCase, case, category="0202", heard=heard))
    assert view(intake, case).danger is is_danger


def test_a_recording_that_comes_after_the_first_was_written_down_is_treated_alike(intake, desk):
    case = spoken(intake)
    hear(desk, LAMP)
    take(intake, on(ClassifyCase, case, category="0202", heard=LAMP))
    take(intake, on(AddText, case, text="请听", evidence=(a_recording(),)), RESIDENT)
    hear(desk, GAS)
    assert (words(intake, case), listed(desk, unheard=True)) == ([(LAMP, False), (GAS, True)], [case.case_id])
    assert (view(intake, case).danger, view(intake, case).unheard) == (True, True)
    take(intake, on(AddText, case, text="已听"))
    assert (words(intake, case)[1], listed(desk, unheard=True)) == ((GAS, False), [])


def test_a_transcript_goes_with_its_recording_and_with_its_reporter(intake, services):
    sounds = [a_recording() for _ in range(3)]
    cases = [spoken(intake, each) for each in sounds]
    for text in ("甲楼路灯", "乙楼路灯", "我是殴杨速勤，丙楼路灯"):
        hear(services, text)
    take(intake, on(RemoveEvidence, cases[0], media=sounds[0].media_id), RESIDENT)
    black_out(intake, services, cases[1], DISPATCHER, media=sounds[1].media_id)
    black_out(intake, services, cases[2], DISPATCHER, passage="丙楼")
    assert [tables_with(intake, each) for each in ("甲楼", "乙楼", "丙楼")] == [set()] * 3
    assert tables_with(intake, "速勤") == {"cases", "case_words"}
    take(intake, district.a_withdrawal(cases[2]), RESIDENT)
    services.delete_resident()
    assert tables_with(intake, "速勤") == set()


def test_a_transcript_expires_with_its_recording(intake, desk):
    sound = a_recording()
    case = spoken(intake, sound)
    hear(desk, "丁楼路灯")
    take(intake, on(ClassifyCase, case, category="0202", heard=LAMP))
    district.answer(intake, case)
    archive(intake, case)
    assert (expired(intake, sound), bool(tables_with(intake, "丁楼"))) == ([], True)
    move_clock(intake, LATER)
    assert (expired(intake, sound), tables_with(intake, "丁楼")) == ([sound], set())
