import pytest

from services.registry.places.organisation.department import Department, check_departments
from services.registry.places.organisation.department_names import find_similar_department
from services.registry.places.organisation.errors import InvalidDepartmentError


def a_department(**changes: str) -> Department:
    return Department(**{"code": "LYJ", "name_zh": "林业局", "name_en": "Forestry", **changes})


@pytest.mark.parametrize("code", ["LYJ", "ABCDEFGH"])
def test_a_code_is_three_to_eight_capital_letters(code: str) -> None:
    check_departments([a_department(code=code)])


@pytest.mark.parametrize(
    "code", ["", "LY", "ABCDEFGHI", "lyj", "LYJ2", "L.J", "LYJ\n", "林业局", "ＬＹＪ", "*#."]
)
def test_nothing_else_is_a_code(code: str) -> None:
    """It becomes a queue, a broker user, a routing key and part of regular expressions."""
    with pytest.raises(InvalidDepartmentError, match="no code"):
        check_departments([a_department(code=code)])


@pytest.mark.parametrize("name", ["", " ", "a\nb", " 林业局", "林" * 61])
@pytest.mark.parametrize("language", ["name_zh", "name_en"])
def test_a_name_is_one_line_that_can_be_shown(language: str, name: str) -> None:
    with pytest.raises(InvalidDepartmentError, match="names"):
        check_departments([a_department(**{language: name})])


def test_a_code_is_taken_once() -> None:
    with pytest.raises(InvalidDepartmentError, match="already"):
        check_departments([a_department(), a_department(name_en="Forests")])
    with pytest.raises(InvalidDepartmentError, match="already"):
        check_departments([a_department()], known={"LYJ"})


@pytest.mark.parametrize(
    ("one", "other", "is_alike"),
    [
        ("区城管局", "城市管理局", True),
        ("东城区住建局", "区住房和城乡建设局", True),
        ("区公安局", "公安分局", True),
        ("水务局", "税务局", False),
        ("开发区", "社区", False),
    ],
)
def test_a_second_spelling_is_recognised_whichever_came_first(one, other, is_alike):
    for new, known in ((one, other), (other, one)):
        assert (
            bool(find_similar_department(new, [Department(code="ABC", name_zh=known, name_en=known)]))
            is is_alike
        )
