"""The timer job that appends new seals to the archive log and signs the new head."""

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from chassis.data.engine import Database
from services.intake.archive import log, repository
from services.intake.archive.log import Head
from services.intake.reference.repository import find_district_code

_BATCH_SIZE = 2_000


def append_all_seals(database: Database, key: SigningKey) -> None:
    """Append every seal that is not yet in the log, in batches."""
    while append_seals(database, key) == _BATCH_SIZE:
        pass


def append_seals(database: Database, key: SigningKey) -> int:
    """Add one batch of seals and sign the new head; return how many there were."""
    context = Context.for_system()
    with database.writing(context) as uow:
        if not repository.try_lock(uow.connection):
            return 0
        waiting = repository.list_pending_seals(uow.connection, limit=_BATCH_SIZE)
        if not waiting:
            return 0
        grown, leaves = log.append(repository.load_frontier(uow.connection), waiting)
        district = key.choose_district_code(find_district_code(uow.connection))
        content = log.build_signed_content(district, grown, uow.now)
        head = Head(
            district=district,
            size=grown.size,
            root=grown.root.hex(),
            time=uow.now,
            signature=key.sign(log.MARK, content),
        )
        repository.add(uow.connection, leaves, head, grown)
    return len(waiting)
