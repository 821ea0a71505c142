import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.warning_layout import is_complete, lay_out
from services.registry.messaging.notices.composing import ChannelConfig, compose_sample_announcement

GAS = "四矿小区3号楼2单元发生燃气泄漏，请不要开灯，立即撤到东门广场"


@pytest.mark.parametrize(
    ("text", "longest", "shown"),
    [
        (GAS, 20, "燃气泄漏，请不要开灯，立即撤到东门广场"),
        (GAS.replace("，", ""), 20, "燃气泄漏请不要开灯立即撤到东门广场"),
        (GAS, 6, "撤到东门广场"),
        ("化工厂泄漏，请各位千万不要离开家", 6, "不要离开家"),
        ("四矿小区东侧的管道今天正在抢修，如闻到异味，立即撤离", 12, "如闻到异味，立即撤离"),
        ("四矿小区地下车库起火，消防队已前往现场，请大家互相转告，关好门窗", 10, "起火，关好门窗"),
        ("四矿小区北侧山体今晚可能发生滑坡，请转移到学校", 15, "可能发生滑坡，请转移到学校"),
    ],
)
def test_a_shortened_warning_keeps_its_instruction_with_negation_and_condition(text, longest, shown):
    assert lay_out(text, fields=1, max_length=longest) == (shown,)


@given(st.text("请不撤火灾如的水，。 ", max_size=80), st.integers(1, 4), st.integers(6, 35))
def test_a_warning_always_fits_and_is_whole_if_there_is_room(rest, fields, longest):
    text = f"楼{rest}"
    parts = lay_out(text, fields=fields, max_length=longest)
    assert 0 < len(parts) <= fields
    assert all(0 < len(each) <= longest for each in parts)
    assert is_complete(text, parts) or len(text) > (longest if "不" in text else fields * longest)


def test_a_long_warning_keeps_its_end_in_a_text_message():
    text = f"今天凌晨两点接到燃气公司报告，{GAS}"
    message = compose_sample_announcement(text, Channel.SMS, "", ChannelConfig((), {}, {}), danger=True)
    assert message.values == {"text": GAS}


def test_no_field_begins_with_what_is_forbidden():
    text = GAS.replace("立即", "不要乘坐电梯，立即")
    assert lay_out(text, fields=2, max_length=20) == (
        "燃气泄漏，请不要开灯，不要乘坐电梯",
        "立即撤到东门广场",
    )
