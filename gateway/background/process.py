"""The background process: one more child of gunicorn's master, which starts, watches and replaces it."""

from functools import partial
from typing import Any

from chassis.data.leases import Leases
from gateway.app_services import AppServices, app_services_of
from gateway.auth.repository import SqlSessions
from gateway.background.access import record_access
from gateway.background.cleanup import clean_up
from gateway.background.doors import copy_doors
from gateway.background.duty_phones import copy_duty_phones
from gateway.background.eraser import Eraser
from gateway.background.expiry import MediaExpiry
from gateway.background.pairs import finish_pairs
from gateway.background.stripper import strip_files
from gateway.background.timers import Resting, Timers
from gateway.background.transcriber import Transcriber
from gateway.erasure_signal import SqlErasureSignal
from gateway.pending_commands import SqlPendingCommands
from gateway.server.worker import Worker
from gateway.speech.client import SpeechClient
from gateway.speech.settings import read_speech_settings

_CLEANUP_EVERY_S, _ERASURE_EVERY_S, _PAIRS_EVERY_S = 600.0, 30.0, 5.0
_TRANSCRIPTION_EVERY_S, _STOP_CHECK_S, _DOORS_EVERY_S = 2.0, 1.0, 5.0
_DUTY_PHONES_EVERY_S, _STRIPPING_EVERY_S, _ACCESS_EVERY_S = 10.0, 10.0, 5.0


class GatewayChild(Worker):
    """A child of the master. It serves HTTP, unless `assign_role` has made it the background process."""

    is_background = False

    def run(self) -> None:
        """Do the work of this child until it has to stop."""
        if not self.is_background:
            super().run()
            return
        for listener in self.sockets:
            listener.close()
        self._work_in_background(app_services_of(self.wsgi))

    def _work_in_background(self, services: AppServices) -> None:
        database, rpc = services.database, services.rpc
        pending = SqlPendingCommands(database, services.settings.pending_keys)
        signal = SqlErasureSignal(database)
        expiry = MediaExpiry(database, services.storage, rpc, days=services.settings.media_days)
        stores = (
            services.transfers,
            services.uploads,
            services.sessions,
            services.sign_ins,
            services.allowances,
        )
        timers = Timers(Leases(services.settings.database_url))
        timers.start("cleanup", partial(clean_up, *stores, pending, expiry), every_s=_CLEANUP_EVERY_S).set()
        timers.start("pair", partial(finish_pairs, pending, rpc), every_s=_PAIRS_EVERY_S)
        for name, work, every_s in (
            ("duty_phones", partial(copy_duty_phones, rpc), _DUTY_PHONES_EVERY_S),
            ("doors", partial(copy_doors, rpc), _DOORS_EVERY_S),
            ("stripping", partial(strip_files, database, services.storage, rpc), _STRIPPING_EVERY_S),
            ("access", partial(record_access, SqlSessions(database), rpc), _ACCESS_EVERY_S),
        ):
            timers.start(name, Resting(database, work), every_s=every_s)
        eraser = Eraser(rpc, services.uploads.erase)
        erasure_due = timers.start("erasure", eraser.erase_all, every_s=_ERASURE_EVERY_S)
        _start_transcriber(services, timers)
        while self.is_parent_alive():
            self.notify()
            if signal.wait(_STOP_CHECK_S):
                erasure_due.set()
        signal.close()
        timers.stop()


def _start_transcriber(services: AppServices, timers: Timers) -> None:
    """Transcribe recordings in a thread that nothing waits for, if the district has a speech server."""
    if speech := read_speech_settings(services.settings):
        transcriber = Transcriber(services.rpc, services.uploads.find, services.storage, SpeechClient(speech))
        timers.start("transcription", transcriber.transcribe_due, every_s=_TRANSCRIPTION_EVERY_S)


def assign_role(arbiter: Any, child: GatewayChild) -> None:
    """Make a new child the background process if the master has none."""
    child.is_background = not any(each.is_background for each in arbiter.WORKERS.values())


def clear_roles(arbiter: Any) -> None:
    """Let a new child become the background process, because a reload is about to stop all present ones."""
    for child in arbiter.WORKERS.values():
        child.is_background = False
