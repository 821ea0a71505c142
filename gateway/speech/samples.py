"""The samples of a recording as speech models take them: 16 kHz, 16 bits, one channel."""

import io
import wave
from datetime import timedelta
from pathlib import Path

from pymicro_vad import MicroVad

from gateway.media import ffmpeg, sound
from gateway.media.confined import run
from gateway.settings import MIB

_RATE_HZ, _SAMPLE_BYTES = 16_000, 2
_SECOND_BYTES = _RATE_HZ * _SAMPLE_BYTES
_FRAME_BYTES = _SECOND_BYTES // 100
_DECODE_S, _MAX_BYTES = 60, 10 * MIB
_LIKELY = 0.5


def decode(served: Path, *, folder: Path) -> bytes:
    """Return the samples of a served recording. Raises: ProgramFailedError."""
    return run(
        [
            *("ffmpeg", "-nostdin", "-v", "error", "-threads", "1", "-filter_threads", "1"),
            *ffmpeg.build_input_arguments(served, ffmpeg.READERS[sound.MIME]),
            *("-ac", "1", "-ar", str(_RATE_HZ), "-f", "s16le", "pipe:1"),
        ],
        folder=folder,
        within_s=_DECODE_S,
        most_written_bytes=_MAX_BYTES,
    )


def has_speech(samples: bytes) -> bool:
    """Return whether somebody speaks. For silence and noise, models invent sentences."""
    # The detector judges nothing in its first second, and a cry for help may be shorter than that.
    detector = MicroVad()
    padded = bytes(_SECOND_BYTES) + samples + bytes(_SECOND_BYTES // 2)
    starts = range(0, len(padded) - _FRAME_BYTES + 1, _FRAME_BYTES)
    return any(detector.process_10ms(padded[at : at + _FRAME_BYTES]) > _LIKELY for at in starts)


def measure(samples: bytes) -> timedelta:
    """Return how long the samples last."""
    return timedelta(seconds=len(samples) / _SECOND_BYTES)


def to_wav(samples: bytes) -> bytes:
    """Return the samples as a WAV file, the one format that every server reads."""
    file = io.BytesIO()
    with wave.open(file, "wb") as writer:
        writer.setnchannels(1)
        writer.setsampwidth(_SAMPLE_BYTES)
        writer.setframerate(_RATE_HZ)
        writer.writeframes(samples)
    return file.getvalue()
