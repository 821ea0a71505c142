"""The timer job that appends new seals to the archive log and signs the new head."""

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from chassis.data.engine import Database
from services.intake.archive import log, repository
from services.intake.archive.log import Head
from services.intake.reference.repository import district_code

_BATCH = 2_000


def append_all_seals(database: Database, key: SigningKey) -> None:
    """Append every seal that is not yet in the log, in batches."""
    while append_seals(database, key) == _BATCH:
        pass


def append_seals(database: Database, key: SigningKey) -> int:
    """Add one batch of seals and sign the new head; return how many there were."""
    context = Context.for_system()
    with database.writing(context) as uow:
        if not repository.try_lock(uow.connection):
            return 0
        waiting = repository.pending_seals(uow.connection, limit=_BATCH)
        if not waiting:
            return 0
        grown, leaves = log.append(repository.frontier(uow.connection), waiting)
        district = key.choose_district_code(district_code(uow.connection))
        content = log.signed_content(district, grown, uow.now)
        head = Head(
            district=district,
            size=grown.size,
            root=grown.root.hex(),
            time=uow.now,
            signature=key.sign(log.MARK, content),
        )
        repository.add(uow.connection, leaves, head, grown)
    return len(waiting)
