"""The client of OpenAI's `/v1/audio/transcriptions`. Nothing in a server's answer is trusted."""

import re
import time
from datetime import timedelta
from http import HTTPStatus

import msgspec
import requests
import urllib3
from opencc import OpenCC

from contracts.limits import MAX_TEXT_LENGTH
from gateway.speech.settings import SpeechSettings

_CONNECT_S, _PATIENCE_S = 5.0, 60.0
# A small model on one core takes about two seconds for each second of speech.
_WAIT_PER_SECOND = 2
_MAX_ANSWER_BYTES = 256 * 1024
# Nobody speaks faster, even in Latin letters, but a model can repeat a phrase without end.
_CHARACTERS_PER_SECOND = 30
# A model's own notes, which are not speech: `<|zh|>`, `[BLANK_AUDIO]`, `language Chinese<asr_text>`.
_MARKUP = re.compile(r"language \w+(?=<asr_text>)|<[^<>]*>|\[[^\[\]]*\]")


class SpeechServerError(Exception):
    """The server has given no transcript. `cause` is `unreachable`, `slow`, `refused` or `nonsense`."""

    def __init__(self, cause: str, status: int | None = None) -> None:
        super().__init__(cause)
        self.cause, self.status = cause, status


class _Answer(msgspec.Struct, frozen=True):
    text: str


_ANSWERS = msgspec.json.Decoder(_Answer)


class SpeechClient:
    """Sends recordings to one server."""

    def __init__(self, settings: SpeechSettings, *, patience_s: float = _PATIENCE_S) -> None:
        self._settings = settings
        self._patience_s = patience_s
        self._simplifier = OpenCC("t2s")

    def transcribe(self, wav: bytes, duration: timedelta) -> str:
        """Return the words in a WAV file, in one line of simplified characters. Raises: SpeechServerError."""
        seconds = duration.total_seconds()
        try:
            text = _ANSWERS.decode(self._post(wav, self._patience_s + _WAIT_PER_SECOND * seconds)).text
        except (requests.ReadTimeout, urllib3.exceptions.ReadTimeoutError) as error:
            raise SpeechServerError("slow") from error
        except (requests.RequestException, urllib3.exceptions.HTTPError) as error:
            raise SpeechServerError("unreachable") from error
        except (msgspec.DecodeError, UnicodeError, RecursionError) as error:
            raise SpeechServerError("nonsense") from error
        line = "".join(each for each in " ".join(_MARKUP.sub(" ", text).split()) if each.isprintable())
        line = line[: min(MAX_TEXT_LENGTH, _CHARACTERS_PER_SECOND * (int(seconds) + 1))]
        return str(self._simplifier.convert(line)) if any(each.isalnum() for each in line) else ""

    def _post(self, wav: bytes, within_s: float) -> bytes:
        """Return the body of the answer. A redirect is not followed: the operator has named one server."""
        deadline = time.monotonic() + within_s
        key = self._settings.key
        with requests.post(
            self._settings.endpoint,
            data={"model": self._settings.model, "language": "zh", "response_format": "json"},
            files={"file": ("recording.wav", wav, "audio/wav")},
            headers={"Accept-Encoding": "identity"} | ({"Authorization": f"Bearer {key}"} if key else {}),
            timeout=(_CONNECT_S, within_s),
            allow_redirects=False,
            stream=True,
        ) as response:
            if response.status_code != HTTPStatus.OK:
                raise SpeechServerError("refused", response.status_code)
            body = b""
            while piece := response.raw.read1(_MAX_ANSWER_BYTES):
                body += piece
                if len(body) > _MAX_ANSWER_BYTES:
                    raise SpeechServerError("nonsense")
                if time.monotonic() > deadline:
                    raise SpeechServerError("slow")
            return body
