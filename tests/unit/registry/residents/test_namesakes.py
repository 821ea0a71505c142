from datetime import date
from uuid import UUID

from hypothesis import given
from hypothesis import strategies as st

from services.registry.residents.electors.namesakes import NamedAdult, make_unique_names


def an_adult(number: int, building: str, flat: str, year: int, name: str = "张伟") -> NamedAdult:
    return NamedAdult(UUID(int=number), name, date(year, 1, 1), building, building and building + flat, "")


def test_a_name_gets_no_more_than_tells_it_apart() -> None:
    expected = {
        an_adult(1, "1号楼", "101", 1970, "李娜"): "李娜",
        an_adult(2, "1号楼", "101", 1970): "张伟（1号楼）",
        an_adult(3, "2号楼", "101", 1950): "张伟（2号楼，1950年生）",
        an_adult(4, "2号楼", "102", 1980): "张伟（2号楼102，1980年生）",
        an_adult(5, "2号楼", "103", 1980): "张伟（2号楼103，1980年生，1）",
        an_adult(6, "2号楼", "103", 1980): "张伟（2号楼103，1980年生，2）",
        an_adult(7, "", "", 1980): "张伟（不在本社区居住）",
    }
    assert make_unique_names(expected) == {each.person_id: name for each, name in expected.items()}


@given(
    st.lists(
        st.tuples(st.sampled_from(["", "1号楼", "2号楼"]), st.sampled_from("12"), st.integers(1970, 1971)),
        max_size=12,
    )
)
def test_published_names_differ_and_do_not_depend_on_the_order(traits: list[tuple[str, str, int]]) -> None:
    adults = [an_adult(number, *each) for number, each in enumerate(traits)]
    names = make_unique_names(adults)
    assert len(set(names.values())) == len(adults)
    assert names == make_unique_names(reversed(adults))
