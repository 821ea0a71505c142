"""Command handlers for the district's name, details and emblem."""

from collections.abc import Collection

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM
from chassis.processing.commands import command
from chassis.refusal import Forbidden, Invalid
from contracts.registry.commands.district import NameDistrict, RemoveEmblem, SetEmblem
from contracts.registry.events import Tier
from contracts.registry.views.district import DistrictView
from contracts.vocabulary import Role
from services.registry.places.district import district
from services.registry.places.district.removal import remove_places
from services.registry.places.district.repository import ONLY, Profile, Profiles, list_top_places
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore, lock_definitions
from services.registry.places.organisation.version_repository import Versions
from services.registry.places.reference.draft import Draft


def name_district(command: NameDistrict, uow: UnitOfWork) -> DistrictView:
    """Set or correct the district's code and name and, if given, its other settings.

    If the code changes, the communities are moved under the new code, and the district's old place is
    deleted.

    Raises: Forbidden, Invalid, InvalidReference.
    """
    _authorize(uow)
    named = district.build_district_place(command)
    profile = uow.store(Profiles).load()
    if command.phones is not None:
        profile = msgspec.structs.replace(profile, phones=district.validate_phones(command.phones))
    if command.imprint is not None:
        profile = msgspec.structs.replace(profile, imprint=district.validate_imprint(command.imprint))
    if command.unused_parts is not None:
        profile = msgspec.structs.replace(profile, unused_parts=tuple(sorted(set(command.unused_parts))))
    if command.reply_frame is not None:
        profile = msgspec.structs.replace(
            profile, reply_frame=district.validate_reply_frame(command.reply_frame)
        )
    places = uow.store(PlaceStore).load_all()
    if places.get(named.code, named).tier is not Tier.DISTRICT:
        raise Invalid("a community or a grid has this code already", field="code")
    Draft(uow, to_local_day(uow.now)).save_district(named)
    others = [each for each in places.values() if each.tier is Tier.DISTRICT and each.code != named.code]
    _move_children(places.values(), {each.code for each in others}, named.code, uow)
    remove_places(others, uow)
    uow.store(Profiles).put(ONLY, profile)
    return profile.to_view(named)


def _move_children(places: Collection[Place], old: Collection[str], new: str, uow: UnitOfWork) -> None:
    """Give the places directly under an `old` district code the parent `new`, in all their versions."""
    for each in places:
        if each.parent in old:
            moved = msgspec.structs.replace(each, parent=new)
            uow.store(PlaceStore).define(each.code, moved, moved.to_event(), subject=f"place:{each.code}")
    for version in uow.store(Versions).load_all():
        if isinstance(version.definition, Place) and version.definition.parent in old:
            moved = msgspec.structs.replace(version.definition, parent=new)
            uow.store(Versions).put(version.key, msgspec.structs.replace(version, definition=moved))


def set_emblem(command: SetEmblem, uow: UnitOfWork) -> DistrictView:
    """Give the district an emblem. Raises: Forbidden, Invalid."""
    _authorize(uow)
    district.check_emblem(command.content)
    return _save(uow.store(Profiles).load().replace_emblem(command.content), uow)


def remove_emblem(_command: RemoveEmblem, uow: UnitOfWork) -> DistrictView:
    """Remove the district's emblem. Raises: Forbidden."""
    _authorize(uow)
    return _save(uow.store(Profiles).load().replace_emblem(None), uow)


def _save(profile: Profile, uow: UnitOfWork) -> DistrictView:
    uow.store(Profiles).put(ONLY, profile)
    return profile.to_view(next(iter(list_top_places(uow.connection)), None))


def _authorize(uow: UnitOfWork) -> None:
    """Check that the caller is an operator, and take the lock on definitions. Raises: Forbidden."""
    if not (uow.principal.has(Role.OPERATOR) or uow.principal.subject == SYSTEM):
        raise Forbidden
    lock_definitions(uow.connection)


COMMANDS = (
    command(NameDistrict, name_district),
    command(SetEmblem, set_emblem),
    command(RemoveEmblem, remove_emblem),
)
