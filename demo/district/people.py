"""The invented residents of a demo cell, the same in every cell.

Their identity numbers have the unassigned region code 99, and their phone numbers the unassigned prefix 120.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple
from uuid import NAMESPACE_URL, UUID, uuid5

from msgspec.structs import replace

from contracts.registry.views.facts import BuildingPremises, BusinessKind, HomeTenure, Hukou, PersonFacts, Sex
from contracts.registry.views.people import Relation, UnitUse
from services.registry.demo import RESIDENT, derive_account_id
from services.registry.places.organisation.place import Place
from services.registry.residents.people.id_number import DEMO_PREFIX, compute_check_digit
from services.registry.residents.people.person import Person, Residence, Resident
from services.registry.residents.property.buildings import BuildingRecord, make_blank_record
from services.registry.residents.property.unit import Ownership, Unit, derive_organisation_id, derive_unit_id

LANDLORD = "四矿房产管理处(虚构)"
# A test cell has the residents of two buildings in two grids only.
FEW = ("c02-g01-s01-", "c02-g02-s11-")
_VISITED = FEW[-1]
_VISITOR_BORN = date(1985, 5, 4)
_MOTHER_BORN = date(1943, 3, 8)

_SURNAMES = "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗"
_GIVEN = (
    "建国",
    "秀英",
    "桂兰",
    "志强",
    "玉梅",
    "海燕",
    "晓明",
    "丽华",
    "文斌",
    "春生",
    "小红",
    "永福",
    "雪",
)
_OF_MEN = frozenset({"建国", "志强", "晓明", "文斌", "春生", "永福"})
_PREMISES = (
    ("桥头便利店(虚构)", BusinessKind.SHOP, "一层东侧"),
    ("四矿面馆(虚构)", BusinessKind.RESTAURANT, "一层西侧"),
)
_BORN = {Relation.HEAD: 1956, Relation.SPOUSE: 1958, Relation.PARENT: 1936, Relation.CHILD: 2004}
# Couples are born up to this many years later, so all are adults in the half-year of 2012.
_YOUNGER_BY = 26
# One in five of those who live alone.
_ELDER_BORN = 1941
# Who else lives in a household, as (relation, n, m): in m of every n households.
_OTHERS = ((Relation.SPOUSE, 4, 3), (Relation.CHILD, 3, 1), (Relation.PARENT, 7, 1))


class Home(NamedTuple):
    """A household with its residents, its flat and the owners of the flat."""

    residents: list[Resident]
    unit: Unit
    ownerships: list[Ownership]


def derive_person_id(household: str, relation: Relation) -> UUID:
    """Return the id of a demo person: the same in every demo cell."""
    return uuid5(NAMESPACE_URL, f"urn:qiaotou:demo:{household}:{relation}")


def iter_homes(households: Iterable[Place]) -> Iterator[Home]:
    """Yield every household of a demo cell with its residents."""
    before: UUID | None = None
    number = 0
    for order, place in enumerate(households):
        residents = list(_iter_residents(place, order, first=number))
        number += len(residents)
        yield Home(
            residents, _make_dwelling(place, order), list(_iter_ownerships(place, order, residents, before))
        )
        before = residents[0].person.person_id


def find_visitor(households: Iterable[Place]) -> Resident:
    """Return the resident of the demo's trial account, who lives in the last household."""
    *_, place = (each for each in households if each.code.startswith(_VISITED))
    person_id = derive_account_id(RESIDENT)
    residence = Residence(
        person_id=person_id, household=place.code, relation=Relation.SIBLING, valid_from=place.valid_from
    )
    first = f"{DEMO_PREFIX}0303{_VISITOR_BORN:%Y%m%d}001"
    person = Person(
        person_id=person_id,
        name="李晓燕",
        birthday=_VISITOR_BORN,
        id_number=first + compute_check_digit(first),
        address=place.name_zh,
        facts=PersonFacts(sex=Sex.FEMALE, hukou=Hukou.LOCAL, tenure=HomeTenure.TENANT),
    )
    return Resident(person=person, residence=residence)


def make_visitors_mother(visitor: Resident) -> Resident:
    """Return the old mother who lives with the trial account's resident, and for whom she can apply."""
    assert visitor.residence is not None, "the visitor has a home"
    person_id = derive_person_id(visitor.residence.household, Relation.OTHER)
    first = f"{DEMO_PREFIX}0303{_MOTHER_BORN:%Y%m%d}002"
    number = first + compute_check_digit(first)
    return Resident(
        person=replace(
            visitor.person, person_id=person_id, name="赵桂香", birthday=_MOTHER_BORN, id_number=number
        ),
        residence=replace(visitor.residence, person_id=person_id, relation=Relation.PARENT),
    )


def _iter_residents(place: Place, order: int, *, first: int) -> Iterator[Resident]:
    relations = [Relation.HEAD, *(relation for relation, of, having in _OTHERS if order % of < having)]
    for number, relation in enumerate(relations, start=first):
        facts = _make_facts(relation, order, number, is_alone=len(relations) == 1)
        born_in = _ELDER_BORN if facts.lives_alone and order % 5 == 1 else _choose_birth_year(relation, order)
        person = replace(_make_person(place, relation, number, born_in=born_in), facts=facts)
        residence = Residence(
            person_id=person.person_id,
            household=place.code,
            relation=relation,
            valid_from=place.valid_from,
        )
        yield Resident(person=person, residence=residence)


def _choose_birth_year(relation: Relation, order: int) -> int:
    is_of_couple = relation in (Relation.HEAD, Relation.SPOUSE)
    return _BORN[relation] + (order * 7 % (_YOUNGER_BY + 1) if is_of_couple else 0)


def _make_person(place: Place, relation: Relation, number: int, *, born_in: int) -> Person:
    # Equal serial numbers differ in the thousands and therefore in the birthday, so identity numbers are
    # unique.
    birthday = date(born_in, 1, 1) + timedelta(days=number // 1000 + 10 * (number * 7 % 35))
    first = f"{DEMO_PREFIX}0303{birthday:%Y%m%d}{number % 1000:03d}"
    return Person(
        person_id=derive_person_id(place.code, relation),
        name=_SURNAMES[number % len(_SURNAMES)] + _GIVEN[number % len(_GIVEN)],
        birthday=birthday,
        id_number=first + compute_check_digit(first),
        phone=make_phone(number),
        address=place.name_zh,
    )


def _make_facts(relation: Relation, order: int, number: int, *, is_alone: bool) -> PersonFacts:
    is_old, is_tenant = relation is Relation.PARENT, (order + 1) % 50 == 0 or (order + 1) % 61 == 0
    return PersonFacts(
        sex=Sex.MALE if _GIVEN[number % len(_GIVEN)] in _OF_MEN else Sex.FEMALE,
        hukou=Hukou.ELSEWHERE if is_tenant else Hukou.LOCAL,
        tenure=HomeTenure.TENANT if is_tenant else HomeTenure.OWNER,
        lives_alone=is_alone,
        has_disability=number % 43 == 0,
        limited_mobility=is_old and order % 3 == 0,
        needs_power=is_old and order % 20 == 0,
        on_allowance=order % 37 == 0,
        emergency_name=f"{_SURNAMES[number % len(_SURNAMES)]}女士" if is_old or is_alone else None,
        emergency_phone=make_phone(70_000_000 + number) if is_old or is_alone else None,
    )


def iter_building_records(today: date) -> Iterator[BuildingRecord]:
    """Yield the records of two buildings, each with shops and a flat whose residents are away."""
    for prefix in FEW:
        blank = make_blank_record(prefix.removesuffix("-"))
        premises = tuple(
            BuildingPremises(premises_id=uuid5(blank.record_id, name), name=name, use=use, location=location)
            for name, use, location in _PREMISES
        )
        yield replace(blank, premises=premises, vacant={f"{prefix}d2-h402": today})


def invent_names(*, of_men: bool) -> Iterator[str]:
    """Yield 120 or more different names of men, or of women."""
    given = [each for each in _GIVEN if (each in _OF_MEN) == of_men]
    for shift in range(len(given)):
        for number, surname in enumerate(_SURNAMES):
            yield surname + given[(number + shift) % len(given)]


def make_phone(number: int) -> str:
    """Return the phone number of a demo person, by their index from 0."""
    return f"120{number:08d}"


def _make_dwelling(place: Place, order: int) -> Unit:
    return Unit(
        unit_id=derive_unit_id(place.code),
        code=place.code,
        place=place.code,
        use=UnitUse.DWELLING,
        area_hundredths_m2=4_800 + order * 137 % 7_000,
        valid_from=place.valid_from,
    )


def _iter_ownerships(
    place: Place, order: int, residents: Sequence[Resident], neighbour: UUID | None
) -> Iterator[Ownership]:
    """Yield the ownership records of a household's flat.

    The owner is the head of the household (alone or with the spouse), a neighbour, or an organisation.
    """
    unit_id, since = derive_unit_id(place.code), place.valid_from
    if order % 50 == 49:  # noqa: PLR2004 - one flat of fifty
        yield Ownership(unit_id=unit_id, organisation_id=derive_organisation_id(LANDLORD), valid_from=since)
    elif order % 61 == 60 and neighbour is not None:  # noqa: PLR2004 - one of sixty-one
        yield Ownership(unit_id=unit_id, person_id=neighbour, valid_from=since)
    else:
        couple = [each for each in residents if each.residence and each.residence.relation is Relation.SPOUSE]
        for each in (residents[0], *couple[: order % 2]):
            yield Ownership(unit_id=unit_id, person_id=each.person.person_id, valid_from=since)
