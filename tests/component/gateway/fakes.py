"""Services, sessions and uploads as the gateway sees them, in memory and by hand."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.refusal import NotFound
from chassis.rpc_client import RemoteRefusal, ServiceUnavailable
from contracts.appointments import Appointment
from contracts.registry.views.sessions import SessionEnd
from contracts.rpc import Command, Query
from gateway.auth.session_values import EndedSession, Session
from gateway.auth.sign_ins import SignInFilter, SignInPage, SignInRecord
from gateway.bulletin.templates import Template
from gateway.filters import MAX_FILTERS, SavedFilter
from gateway.holds import Hold
from gateway.media.capture import Capture
from gateway.media.inspection import FileType
from gateway.media.transfer import Transfer
from gateway.media.upload import Upload
from gateway.media.video import RenderedVideo
from gateway.pending_commands import PendingCommand
from gateway.restores import RecentRestores


@dataclass
class Asked:
    """One thing that a service was asked."""

    service: str
    method: str
    context: Context
    said: dict[str, Any]
    command: Any = None
    query: Any = None


@dataclass
class FakeRpc:
    """Answers as it was told to: a value, a function of the question, or an error to raise.

    As on the wire, arguments and answers pass through JSON: a type that does not fit shows here.
    """

    answers: dict[tuple[str, str], Any] = field(default_factory=dict)
    asked: list[Asked] = field(default_factory=list)
    is_connected: bool = True
    is_away: bool = False

    def tell(self, service: str, method: str, answer: Any) -> None:
        self.answers[service, method] = answer

    def call[T](self, command: Command[T], *, context: Context, timeout_s: float = 5.0) -> T:
        assert timeout_s > 0
        read = msgspec.json.decode(msgspec.json.encode(command), type=type(command))
        asked = Asked(command.service, command.method, context, {}, command=read)
        return self._answer(asked, command.answer_type())

    def call_all[T](
        self, commands: list[Command[T]], *, context: Context, timeout_s: float = 5.0
    ) -> list[T | RemoteRefusal]:
        outcomes: list[T | RemoteRefusal] = []
        for each in commands:
            try:
                outcomes.append(self.call(each, context=context, timeout_s=timeout_s))
            except RemoteRefusal as refusal:
                outcomes.append(refusal)
        return outcomes

    def query[T](self, query: Query[T], *, context: Context, timeout_s: float = 5.0) -> T:
        assert timeout_s > 0
        sent = msgspec.json.encode(query)
        said, read = msgspec.json.decode(sent), msgspec.json.decode(sent, type=type(query))
        return self._answer(
            Asked(query.service, query.method, context, said, query=read), query.answer_type()
        )

    def connected(self) -> bool:
        return self.is_connected

    def close(self) -> None:
        self.is_connected = False

    def last(self) -> Asked:
        return self.asked[-1]

    def _answer[T](self, asked: Asked, result: type[T]) -> T:
        self.asked.append(asked)
        if self.is_away:
            raise ServiceUnavailable
        answer = self.answers[asked.service, asked.method]
        if isinstance(answer, Callable):  # type: ignore[arg-type]
            answer = answer(asked)
        if isinstance(answer, Exception):
            raise answer
        return msgspec.json.decode(msgspec.json.encode(answer), type=result)


class MemoryPendingCommands:
    """Pending commands in a dictionary."""

    def __init__(self) -> None:
        self.kept: dict[UUID, PendingCommand] = {}

    def add(self, pending: PendingCommand) -> None:
        self.kept[pending.id] = pending

    def delete(self, pending_id: UUID) -> None:
        del self.kept[pending_id]


class NoErasureSignal:
    """There is no background process to wake."""

    def send(self) -> None:
        pass


class MemorySessions:
    """Sessions in a dictionary."""

    def __init__(self) -> None:
        self.kept: dict[bytes, Session] = {}
        self.looked_up: dict[bytes, int] = defaultdict(int)
        self.reasons: dict[bytes, EndedSession] = {}

    def add(self, session: Session) -> None:
        self.kept[session.token_hash] = session

    def find(self, token_hash: bytes) -> Session | None:
        self.looked_up[token_hash] += 1
        return self.kept.get(token_hash)

    def revoke(self, token_hash: bytes, reason: SessionEnd | None = None) -> None:
        session = self.kept.pop(token_hash, None)
        if session is not None and reason is not None:
            self.reasons[token_hash] = EndedSession(session.account_id, reason)

    def close_account(self, account_id: str) -> None:
        for each in self.list_of_account(account_id):
            self.revoke(each.token_hash, SessionEnd.CLOSED)

    def ended(self, token_hash: bytes) -> EndedSession | None:
        return self.reasons.get(token_hash)

    def record_use(self, session: Session) -> None:
        self.kept[session.token_hash] = session

    record_place = record_lock = record_use

    def list_of_account(self, account_id: str) -> list[Session]:
        return [each for each in self.kept.values() if each.account_id == account_id]

    def delete_ended(self, *, after: timedelta) -> int:  # noqa: ARG002 - an ended one is never kept
        return 0

    def revoke_at(self, department: str) -> int:
        ended = [key for key, each in self.kept.items() if each.scope.get("department") == department]
        for key in ended:
            self.revoke(key, SessionEnd.CLOSED)
        return len(ended)

    def revoke_staff(self, account_id: str) -> None:
        self.kept = {key: each for key, each in self.kept.items() if each.account_id != account_id}

    def appoint(self, account_id: str, *, display_name: str, appointments: Sequence[Appointment]) -> None:
        for key, each in self.kept.items():
            if each.account_id == account_id:
                self.kept[key] = msgspec.structs.replace(
                    each, display_name=display_name, appointments=tuple(appointments)
                )


class MemorySignIns:
    """Sign-in records in a list."""

    def __init__(self) -> None:
        self.kept: list[SignInRecord] = []

    def add(self, record: SignInRecord) -> None:
        self.kept.append(record)

    def search(self, wanted: SignInFilter) -> SignInPage:
        return SignInPage(items=tuple(self.kept[::-1][: wanted.limit]), next_cursor=None)

    def delete_expired(self) -> int:
        return 0


class MemoryUploads:
    """Uploads in a dictionary."""

    def __init__(self) -> None:
        self.kept: dict[UUID, Upload] = {}
        self.said: dict[UUID, Capture] = {}
        self.seen: dict[UUID, bytes | None] = {}

    def add(self, upload: Upload, capture: Capture, preview: bytes) -> Upload:
        self.seen.setdefault(upload.media_id, preview)
        self.said.setdefault(upload.media_id, capture)
        return self.kept.setdefault(upload.media_id, upload)

    def find(self, media_ids: Sequence[UUID]) -> dict[UUID, Upload]:
        return {each: self.kept[each] for each in media_ids if each in self.kept}

    def previews(self, media_ids: Sequence[UUID]) -> dict[UUID, bytes | None]:
        return {each: self.seen[each] for each in media_ids if each in self.seen}

    def keep_previews(self, made: Mapping[UUID, bytes]) -> None:
        self.seen.update(made)

    def use(self, media_ids: Sequence[UUID]) -> frozenset[UUID]:
        used = self.find(media_ids)
        self.kept.update({key: msgspec.structs.replace(each, is_used=True) for key, each in used.items()})
        return frozenset(used)

    def put_on_record(self, media_ids: Sequence[UUID]) -> None:
        for each in media_ids:
            self.kept[each] = msgspec.structs.replace(self.kept[each], on_record=True)

    def delete(self, media_id: UUID) -> None:
        del self.kept[media_id]

    def expired_at(self, _media_id: UUID) -> datetime | None:
        return None

    def delete_unused(self, *, older_than: timedelta) -> list[str]:
        before = datetime.now(UTC) - older_than
        old = [each for each in self.kept.values() if not each.is_used and each.created_at < before]
        for each in old:
            del self.kept[each.media_id]
        return [path for each in old for path in sorted(each.paths())]

    def capture(self, media_id: UUID) -> Capture:
        return self.said[media_id]


class MemoryTransfers:
    """Transfers in a dictionary."""

    def __init__(self) -> None:
        self.kept: dict[UUID, Transfer] = {}

    def add(self, transfer: Transfer) -> Transfer:
        self.delete_expired()
        return self.kept.setdefault(transfer.transfer_id, transfer)

    def find(self, transfer_id: UUID) -> Transfer | None:
        found = self.kept.get(transfer_id)
        return None if found is None or found.expires_at <= datetime.now(UTC) else found

    def extend(self, transfer_id: UUID, *, at: int, length: int, write: Callable[[], None]) -> bool:
        found = self.find(transfer_id)
        if found is None or found.refused is not None:
            raise NotFound
        if found.offset_bytes != at:
            return False
        write()
        self.kept[transfer_id] = msgspec.structs.replace(found, offset_bytes=at + length)
        return True

    def refuse(self, transfer_id: UUID, code: str) -> None:
        self.kept[transfer_id] = msgspec.structs.replace(self.kept[transfer_id], refused=code)

    def delete(self, transfer_id: UUID) -> None:
        self.kept.pop(transfer_id, None)

    def count_open(self, owner: str) -> int:
        mine = [each for each in self.kept.values() if each.owner == owner]
        return sum(not each.is_whole and each.refused is None for each in mine)

    def delete_expired(self) -> list[str]:
        past = [each for each in self.kept.values() if each.expires_at <= datetime.now(UTC)]
        for each in past:
            del self.kept[each.transfer_id]
        return [each.path for each in past]


class FakeVideos:
    """Shows every video as it is, for two seconds, with a poster; or refuses as it was told to."""

    def __init__(self) -> None:
        self.refusal: Exception | None = None
        self.tags: dict[str, str] = {}

    def make(self, original: Path, file_type: FileType, *, folder: Path) -> RenderedVideo:
        if self.refusal is not None:
            raise self.refusal
        video, poster = folder / "shown", folder / "poster.jpg"
        video.write_bytes(b"bare " + original.read_bytes())
        poster.write_bytes(b"a poster")
        return RenderedVideo(
            video=video,
            poster=poster,
            mime=file_type.mime,
            width=320,
            height=240,
            duration=timedelta(seconds=2),
            tags=self.tags,
        )


class MemoryHolds:
    """Holds in a dictionary, which never expire."""

    def __init__(self) -> None:
        self.held: dict[UUID, Hold] = {}

    def take(self, case_id: UUID, account_id: str, name: str) -> Hold | None:
        until = datetime(2026, 3, 2, 11, 31, tzinfo=UTC)
        new = Hold(case_id=case_id, account_id=account_id, name=name, until=until)
        return self.held.setdefault(case_id, new)

    def release(self, case_id: UUID, account_id: str) -> None:
        if case_id in self.held and self.held[case_id].account_id == account_id:
            del self.held[case_id]

    def find(self, case_ids: Sequence[UUID]) -> dict[UUID, Hold]:
        return {each: self.held[each] for each in case_ids if each in self.held}


class NoRestores:
    """A cell that was never restored."""

    def recent(self) -> RecentRestores:
        return RecentRestores(items=())


class MemoryTemplates:
    """The bulletin's templates in a list."""

    def __init__(self) -> None:
        self.chosen = [Template()]

    def find(self, at: datetime | None = None) -> Template:
        return [each for each in self.chosen if not (at and each.chosen_at and each.chosen_at > at)][-1]

    def add(self, content: bytes | None, *, account_id: str, at: datetime) -> None:
        assert account_id
        self.chosen.append(Template(chosen_at=at, content=content))


class MemoryFilters:
    """Saved filters in a dictionary."""

    def __init__(self) -> None:
        self.kept: dict[tuple[str, str], SavedFilter] = {}

    def all(self, account_id: str) -> tuple[SavedFilter, ...]:
        return tuple(self.kept[key] for key in sorted(self.kept) if key[0] == account_id)

    def find(self, account_id: str, name: str) -> SavedFilter | None:
        return self.kept.get((account_id, name))

    def keep(self, account_id: str, kept: SavedFilter) -> bool:
        if (account_id, kept.name) not in self.kept and len(self.all(account_id)) >= MAX_FILTERS:
            return False
        self.kept[account_id, kept.name] = kept
        return True

    def delete(self, account_id: str, name: str) -> None:
        self.kept.pop((account_id, name), None)
