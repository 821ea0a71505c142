import pytest

from chassis.refusal import Invalid
from services.registry.accounts.first_administrator import build_open_command


@pytest.mark.parametrize(
    "password",
    [
        "111111111111",
        " " * 12,
        "120-8374-6591",
        "ｐａｓｓｗｏｒｄ１２３４",
        "Admin@123456",
        "P@ssw0rd1234",
        "1qaz@WSX3edc",
        "Qwer1234!@#$",
        "abcdefghijkl",
        "woaini5201314",
        "Zhangsan@2026",
        "zhang.san19850312",
        "Qiaotou@2027",
        "qwerty" * 21,
    ],
)
def test_a_trivial_password_is_refused(password: str) -> None:
    with pytest.raises(Invalid, match="too easy to guess"):
        build_open_command(login="zhang.san", display_name="张三", password=password)


@pytest.mark.parametrize("password", ["x#K%p2!v@Q&z", "liushu fayale hebian", "河边的柳树今年发芽比往年早"])
def test_a_sentence_or_a_random_password_is_accepted(password: str) -> None:
    assert build_open_command(login="zhang.san", display_name="张三", password=password).password == password
