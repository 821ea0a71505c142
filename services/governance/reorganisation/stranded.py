"""Reports what cannot go to the heir of a dissolved community: its representatives and its election."""

import sqlalchemy as sa

from chassis.data.unit_of_work import UnitOfWork
from contracts.governance.events import MatterStranded, NamingMatter
from contracts.registry.events import ReorganisationInForce
from services.governance.assembly.register import derive_register_id
from services.governance.assembly.repository import Registers
from services.governance.live_notices import publish_news

# The model of this table is in `election`, which this package may not import.
_RUNNING_ELECTIONS = sa.text("""
SELECT id, community, ARRAY(
    SELECT person_id FROM jsonb_to_recordset(members) AS member (person_id uuid, left_at text)
    WHERE left_at IS NULL
) FROM election WHERE community = ANY(:ended) AND took_office_on IS NULL AND called_off_for IS NULL
""")


def report_stranded(event: ReorganisationInForce, uow: UnitOfWork) -> None:
    """Publish news of the representatives and running elections that dissolved communities leave behind."""
    heirs = {each.community: each.heir for each in event.ended}
    stranded = [
        (NamingMatter.REGISTER, derive_register_id(code), code, ())
        for code, register in Registers.find(uow.connection, heirs).items()
        if register.members
    ]
    elections = uow.connection.execute(_RUNNING_ELECTIONS, {"ended": list(heirs)})
    stranded += [(NamingMatter.ELECTION, key, code, tuple(members)) for key, code, members in elections]
    for matter, key, code, persons in stranded:
        news = MatterStranded(matter=matter, matter_id=key, heir=heirs[code], persons=persons, at=uow.now)
        publish_news(news, key, uow)
