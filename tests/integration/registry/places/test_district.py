"""A production cell begins as nobody's district, and is named."""

from datetime import UTC, date, datetime
from io import BytesIO
from typing import Any
from uuid import uuid4

import pytest
from PIL import Image

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.details import format_detail
from contracts.registry.commands.district import (
    ImprintEntry,
    NameDistrict,
    PhoneEntry,
    RemoveEmblem,
    SetEmblem,
)
from contracts.registry.commands.reference import DefineDepartment, DefinePlace, LoadReference
from contracts.registry.events import Tier
from contracts.registry.queries.district import GetDistrict, GetEmblem
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.views.district import DistrictPhone, DistrictView, Imprint, OptionalPart
from contracts.vocabulary import Role
from demo.district.seed import seed as seed_demo
from services.registry import seed
from services.registry.places.district.queries import get_district, get_emblem
from services.registry.places.organisation.queries import list_places
from services.registry.places.reference.errors import InvalidReference
from tests.integration.registry.places.test_reference_changes import change
from tests.support.messages import data_of, rows, sent
from tests.support.places import a_few_places

DUTY = PhoneEntry(label="值班电话", number="0571-12345678")
SHOWN = DistrictPhone(label=DUTY.label, number=DUTY.number)


@pytest.fixture
def empty(database: Database) -> Database:
    seed.seed(database, mode="production")
    return database


def name(database: Database, code: str = "330106", name_zh: str = "西湖区", **more: Any) -> DistrictView:
    return change(database, NameDistrict(command_id=uuid4(), code=code, name_zh=name_zh, **more))


def load(database: Database, content: str) -> None:
    change(database, LoadReference(command_id=uuid4(), content=content.encode()))


def parents(database: Database, on: date | None = None) -> dict[str, str | None]:
    found = list_places(database, ListPlaces(ended=True, on=on))
    return {each.code: each.parent for each in found if each.tier in (Tier.DISTRICT, Tier.COMMUNITY)}


def a_picture(side: int = 64, kind: str = "PNG") -> bytes:
    file = BytesIO()
    Image.new("RGB", (side, side), "red").save(file, kind)
    return file.getvalue()


def test_a_new_cell_has_no_name_and_no_places(empty: Database) -> None:
    assert get_district(empty, GetDistrict()) == DistrictView(
        code=None, name_zh="", name_en="", phones=(), emblem=None
    )
    assert rows(empty, "SELECT (SELECT count(*) FROM place), (SELECT count(*) FROM place_outline)") == [
        (0, 0)
    ]


def test_places_wait_for_the_name_of_the_district(empty: Database) -> None:
    with pytest.raises(InvalidReference) as refused:
        load(empty, a_few_places("330106"))
    assert "请先在“本区信息”填写区名" in format_detail(
        "unfit_reference", "", refused.value.fields, chinese=True
    )


def test_a_named_district_takes_places_and_keeps_them_at_the_next_start(empty: Database) -> None:
    named = name(empty, " ３３０１０６", " 西湖区 ", phones=(DUTY,))
    assert named == DistrictView(
        code="330106", name_zh="西湖区", name_en="西湖区", phones=(SHOWN,), emblem=None
    )
    load(empty, a_few_places("330106"))
    seed.seed(empty, mode="production")
    assert get_district(empty, GetDistrict()) == named
    assert parents(empty) == {"330106": None, "c02": "330106"}


def test_a_district_that_renames_its_centre_has_its_own_name_for_it(empty: Database) -> None:
    assert get_district(empty, GetDistrict()).centre == ""
    today = to_local_day(datetime.now(UTC))
    change(empty, DefineDepartment(command_id=uuid4(), code="DDC", on=today, name_zh="区综治中心"))
    assert get_district(empty, GetDistrict()).centre == "区综治中心"


def test_a_misspelt_name_is_corrected_and_the_phones_stay(empty: Database) -> None:
    name(empty, name_zh="西胡区", phones=(DUTY,))
    name(empty)
    found = get_district(empty, GetDistrict())
    assert (found.name_zh, found.phones) == ("西湖区", (SHOWN,))


def test_a_corrected_code_leaves_no_trace_in_the_tree_and_is_told(empty: Database) -> None:
    name(empty, "330160")
    load(empty, a_few_places("330160"))
    planned = date(2199, 1, 1)
    change(empty, DefinePlace(command_id=uuid4(), code="c02", on=planned, name_zh="新翠苑社区"))
    before = len(sent(empty))
    name(empty)
    assert parents(empty) == parents(empty, planned) == {"330106": None, "c02": "330106"}
    told = {event.subject: data_of(event) for event in sent(empty)[before:]}
    assert told["place:c02"]["parent"] == "330106"
    assert (told["place:330106"]["valid_to"], told["place:330160"]["valid_to"]) == (None, "1900-01-02")


def test_the_events_of_a_code_that_comes_back_count_on(empty: Database) -> None:
    for code in ("330106", "330160", "330106"):
        name(empty, code)
    assert [event.sequence for event in sent(empty) if event.subject == "place:330106"] == [1, 2, 3]


def test_a_file_cannot_add_a_second_district(empty: Database) -> None:
    name(empty)
    with pytest.raises(InvalidReference, match="second district"):
        load(empty, "code,tier,zh,en\n330108,district,滨江区,Binjiang")


def test_a_demo_keeps_the_code_that_it_was_given(staffed: Database) -> None:
    name(staffed)
    seed_demo(staffed, mode="test")
    assert set(parents(staffed).values()) == {None, "330106", "s02", "s03", "s04", "s05"}
    assert "140303" not in parents(staffed)


@pytest.mark.parametrize(
    ("given", "field"),
    [
        ({"code": "33010"}, "code"),
        ({"code": "330106001"}, "code"),
        ({"code": "030106"}, "code"),
        ({"name_zh": " "}, "name_zh"),
        ({"name_zh": "西湖\n区"}, "name_zh"),
        ({"phones": (PhoneEntry(label=" ", number="12345"),)}, "phones"),
        ({"phones": (PhoneEntry(label="值班", number="问门卫"),)}, "phones"),
    ],
)
def test_what_is_unfit_is_explained_in_chinese(database: Database, given: dict[str, Any], field: str) -> None:
    with pytest.raises(Invalid) as refused:
        name(database, **given)
    assert refused.value.fields == {"field": field}
    assert format_detail("invalid", refused.value.detail, {}, chinese=True)


@pytest.mark.parametrize(
    "asked",
    [
        NameDistrict(command_id=uuid4(), code="330106", name_zh="西湖区"),
        SetEmblem(command_id=uuid4(), content=a_picture()),
        RemoveEmblem(command_id=uuid4()),
    ],
)
def test_only_operators_say_who_the_district_is(database: Database, asked: Any) -> None:
    with pytest.raises(Forbidden):
        change(database, asked, Principal(subject=str(uuid4()), roles=frozenset({Role.DISPATCHER})))


def test_an_emblem_is_set_kept_and_removed(database: Database) -> None:
    digest = change(database, SetEmblem(command_id=uuid4(), content=a_picture())).emblem
    assert digest is not None
    assert name(database).emblem == get_district(database, GetDistrict()).emblem == digest
    assert get_emblem(database, GetEmblem()).content == a_picture()
    assert change(database, RemoveEmblem(command_id=uuid4())).emblem is None
    with pytest.raises(NotFound):
        get_emblem(database, GetEmblem())


@pytest.mark.parametrize(
    "content",
    [b"", b"<svg/>", a_picture(kind="JPEG"), a_picture(513), a_picture()[:-1]],
    ids=["empty", "svg", "jpeg", "large", "cut"],
)
def test_an_emblem_is_a_small_png(database: Database, content: bytes) -> None:
    with pytest.raises(Invalid) as refused:
        change(database, SetEmblem(command_id=uuid4(), content=content))
    assert "PNG 图片" in format_detail("invalid", refused.value.detail, refused.value.fields, chinese=True)


def test_an_imprint_is_tidied_and_stays_until_another_is_given(empty: Database) -> None:
    typed = ImprintEntry(
        icp_filing="浙icp备 １２３４５６７８号-1", police_filing="浙公网安备 33010602000001号"
    )
    name(empty, imprint=typed)
    name(empty)
    for field in ("icp_filing", "police_filing"):
        with pytest.raises(Invalid, match="filing number"):
            name(empty, imprint=ImprintEntry(**{field: "12345678"}))
    assert get_district(empty, GetDistrict()).imprint == Imprint(
        icp_filing="浙ICP备12345678号-1", police_filing="浙公网安备33010602000001号"
    )
    assert name(empty, imprint=ImprintEntry()).imprint == Imprint()


def test_a_district_uses_every_part_until_it_says_otherwise(empty: Database) -> None:
    assert name(empty).unused_parts == ()
    name(empty, unused_parts=(OptionalPart.VOTES, OptionalPart.CARE, OptionalPart.VOTES))
    name(empty)
    assert get_district(empty, GetDistrict()).unused_parts == (OptionalPart.CARE, OptionalPart.VOTES)
    assert name(empty, unused_parts=()).unused_parts == ()
