"""Deletes the updates about a deleted person, and takes the person out of those about a whole household."""

from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson, Wording
from contracts.registry.events import UpdateNews
from contracts.registry.views.updates import UpdateDetails, UpdateKind
from services.registry.updates.news import publish
from services.registry.updates.repository import RegisterUpdates, find_updates_about
from services.registry.updates.update import TRANSFERS, Content, Replaced

_DELETE = sa.text("DELETE FROM register_update WHERE update_id = ANY(:update_ids)")


class _DeletedUpdates(Journal[UUID]):
    """The ids of updates to delete, after the changes to them have been written."""

    def write_many(self, rows: list[UUID]) -> None:
        """Delete the updates."""
        self.connection.execute(_DELETE, {"update_ids": rows})


def delete_updates_about(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Delete the updates that match the person's present or former names and numbers."""
    wording = person.wording or Wording()
    found = find_updates_about(
        uow.connection, person.person_id, names=wording.passages, numbers=wording.numbers
    )
    store = uow.store(RegisterUpdates)
    for each in RegisterUpdates.read(uow.connection, "", {}):
        is_emptied = (
            each.content.details.kind is UpdateKind.HOUSEHOLD_MOVE
            and each.content.details.members == (person.person_id,)
        )
        if each.update_id in found or is_emptied:
            uow.store(_DeletedUpdates).append(each.update_id)
            if each.settled_at is None:
                publish(each, UpdateNews.DROPPED, uow)
        elif _leave_out(person, each.content) != each.content and (locked := store.get(each.update_id)):
            store.put(locked.update_id, replace(locked, content=_leave_out(person, locked.content)))


def _leave_out(person: DeletedPerson, content: Content) -> Content:
    """Return the content of somebody else's update without the person."""
    return replace(
        content,
        details=_leave_out_of_details(person, content.details),
        original=content.original and _leave_out_of_details(person, content.original),
        replaced=content.replaced and _leave_out_of_replaced(person.person_id, content.replaced),
    )


def _leave_out_of_details(person: DeletedPerson, details: UpdateDetails) -> UpdateDetails:
    if details.kind not in (*TRANSFERS, UpdateKind.HOUSEHOLD_MOVE):
        return details
    wording = person.wording or Wording()
    members = tuple(each for each in details.members if each != person.person_id)
    owners = tuple(
        each
        for each in details.owners
        if not (each.id_number in wording.numbers if each.id_number else each.name in wording.passages)
    )
    is_named = any(each in details.note for each in (*wording.passages, *wording.numbers))
    return replace(
        details,
        members=members,
        occupants_leave=details.occupants_leave and bool(members),
        owners=owners,
        note="" if is_named else details.note,
    )


def _leave_out_of_replaced(person_id: UUID, replaced: Replaced) -> Replaced:
    transfer = replaced.transfer
    return replace(
        replaced,
        movers=tuple(each for each in replaced.movers if each.residence.person_id != person_id),
        relations={key: each for key, each in replaced.relations.items() if key != person_id},
        transfer=transfer
        and replace(
            transfer,
            ended=tuple(each for each in transfer.ended if each.person_id != person_id),
            begun=tuple(each for each in transfer.begun if each.person_id != person_id),
            new_persons=tuple(each for each in transfer.new_persons if each != person_id),
            tenures={key: each for key, each in transfer.tenures.items() if key != person_id},
        ),
    )
