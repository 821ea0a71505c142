"""Commands on the facts of persons and buildings."""

from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import Code, described, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.facts import (
    MAX_CONTACT_NAME_LENGTH,
    BuildingReceipt,
    BusinessKind,
    HomeTenure,
    Hukou,
    PersonFacts,
    Sex,
)
from contracts.registry.views.people import PersonReceipt


class CorrectPersonFacts(RegistryCommand[PersonReceipt]):
    """Change the facts of a person of your community. Omitted fields stay unchanged; null clears one.

    The earlier facts stay on record.
    """

    method: ClassVar[str] = "correct_person_facts"
    secrets: ClassVar[tuple[str, ...]] = PersonFacts.__struct_fields__
    command_id: UUID
    person_id: UUID
    sex: Sex | UnsetType | None = UNSET
    hukou: Hukou | UnsetType | None = UNSET
    tenure: HomeTenure | UnsetType | None = UNSET
    lives_alone: bool | UnsetType | None = UNSET
    has_disability: bool | UnsetType | None = UNSET
    limited_mobility: bool | UnsetType | None = UNSET
    needs_power: bool | UnsetType | None = UNSET
    on_allowance: bool | UnsetType | None = UNSET
    child_without_carer: bool | UnsetType | None = UNSET
    emergency_name: (
        Annotated[str, limited(minLength=1, maxLength=MAX_CONTACT_NAME_LENGTH)] | UnsetType | None
    ) = UNSET
    emergency_phone: Annotated[str, limited(minLength=1, maxLength=40)] | UnsetType | None = UNSET


class SetVacancy(RegistryCommand[BuildingReceipt]):
    """Record whether a flat of your community is empty. The mark is cleared when somebody moves in."""

    method: ClassVar[str] = "set_vacancy"
    secrets: ClassVar[tuple[str, ...]] = ("household",)
    command_id: UUID
    household: Code
    is_vacant: bool


class SaveBuildingPremises(RegistryCommand[BuildingReceipt]):
    """List a shop or other premises in a building of your community, or correct the entry."""

    method: ClassVar[str] = "save_building_premises"
    command_id: UUID
    building: Code
    name: Annotated[str, limited(minLength=1, maxLength=60)]
    use: BusinessKind
    location: Annotated[str, limited(maxLength=60)] = ""
    premises_id: Annotated[UUID | None, described("The entry to correct.")] = None


class RemoveBuildingPremises(RegistryCommand[BuildingReceipt]):
    """Take a shop or other premises off the list of a building of your community."""

    method: ClassVar[str] = "remove_building_premises"
    command_id: UUID
    building: Code
    premises_id: UUID
