"""Sound recordings as browsers and phones make them, read by the real ffmpeg."""

from pathlib import Path
from typing import Any

import pytest

from contracts.vocabulary import MediaKind
from gateway.http.refusals import MediaTypeRefused
from gateway.media.inspection import Inspector, load_libmagic
from gateway.media.rendering import MediaRenderer, Rendition
from gateway.media.video import Videos
from tests.support.videos import LOCATION, a_video

pytestmark = pytest.mark.extended

FORMS: dict[str, dict[str, Any]] = {
    "chrome.webm": {"sound": "libopus", "more": ("-live", "1")},
    "safari.mp4": {"more": ("-movflags", "frag_keyframe+empty_moov")},
    "firefox.ogg": {"sound": "libopus"},
    "android.3gp": {},
    "memo.m4a": {},
    "bare.aac": {},
    "noise.mp3": {"sound": "libmp3lame"},
    "noise.wav": {"sound": "pcm_s16le"},
    "noise.flac": {"sound": "flac"},
}


def served(original: Path) -> Rendition:
    renderer, folder = MediaRenderer(Videos()), original.parent
    file_type = renderer.settle_type(
        original, Inspector(load_libmagic()).inspect(original, size_bytes=1), folder=folder
    )
    assert file_type.kind is MediaKind.SOUND
    return renderer.render(original, file_type, folder=folder)


def seconds_of(rendition: Rendition) -> float:
    assert rendition.duration is not None
    return rendition.duration.total_seconds()


@pytest.mark.parametrize("name", FORMS)
def test_a_recording_is_served_as_aac_without_its_metadata(tmp_path: Path, name: str) -> None:
    tags = {"title": "canary", "location": LOCATION}
    shown = served(a_video(tmp_path, name, picture=None, metadata=tags, **FORMS[name]))
    assert (shown.mime, seconds_of(shown)) == ("audio/mp4", pytest.approx(2, abs=0.3))
    assert not any(said in shown.file.read_bytes() for said in (b"canary", b"loci", b"37.87"))


def test_the_amr_of_an_old_phone_is_converted(tmp_path: Path) -> None:
    original = tmp_path / "old.amr"
    # A hundred frames of 20 ms.
    original.write_bytes(b"#!AMR\n" + (b"\x3c" + bytes(31)) * 100)
    assert seconds_of(served(original)) == pytest.approx(2, abs=0.3)


def test_a_long_recording_is_refused_and_not_cut(tmp_path: Path) -> None:
    original = a_video(tmp_path, "long.wav", picture=None, sound="pcm_u8", seconds=310, more=("-ar", "8000"))
    with pytest.raises(MediaTypeRefused, match="five minutes"):
        served(original)


def test_rubbish_behind_the_beginning_of_a_recording_is_refused(tmp_path: Path) -> None:
    original = tmp_path / "rubbish.ogg"
    original.write_bytes(b"OggS" + bytes(range(256)) * 40)
    with pytest.raises(MediaTypeRefused, match="cannot be played"):
        served(original)
