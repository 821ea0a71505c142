"""What a refusal tells beyond its title."""

import pytest

from contracts.details import Field, format_detail


@pytest.mark.parametrize(
    ("code", "fields", "english", "chinese"),
    [
        ("text_too_short", {"minimum": 10}, "at least 10 characters", "至少10个字"),
        ("text_too_short", {"field": "reason", "at_least": 5}, "at least 5 characters", "至少5个字"),
        (
            "too_far_away",
            {"reach_m": 200.0},
            "stand within 200 metres of the place, or say why you cannot",
            "请走到现场200米以内，或说明不能到场的原因",
        ),
        ("payload_too_large", {"limit_bytes": 10 * 1024 * 1024}, "at most 10 MB", "最大10 MB"),
        (
            "payload_too_large",
            {"limit_pixels": 64_000_000},
            "at most 64 million pixels",
            "照片最多6400万像素",
        ),
        ("too_many_requests", {"retry_after_s": 890}, "try again in 15 min", "请在15分钟后再试"),
        ("too_many_requests", {"retry_after_s": 1}, "try again in 1 min", "请在1分钟后再试"),
        ("evidence_missing", {"missing": "point"}, None, "还缺：您的位置，请允许使用定位"),
        ("evidence_missing", {"missing": "photo"}, "still missing: photo", "还缺：照片"),
        ("invalid", {"id_number": "check_digit"}, None, "身份证号：有一位输错了，请对照证件核对"),
        ("invalid", {"id_number": "no_such_birthday"}, None, "身份证号：其中的出生日期不存在"),
        ("invalid", {"phone": "required"}, "phone number: missing", "手机号：没有填写"),
        (
            "invalid",
            {"field": "q", "reason": "length"},
            "search: too short or too long",
            "搜索内容：太短或太长",
        ),
        ("invalid", {"field": "state"}, "state: not right", "状态：有误"),
        ("invalid", {"point.longitude_deg": "out_of_range"}, "position: out of range", "位置：超出范围"),
        ("invalid", {"colour": "unknown", "grid": "null"}, "grid: missing", "网格：没有填写"),
        (
            "invalid",
            {"parameters.state": "not_one_of_these"},
            "state: not one of the choices",
            "状态：不在可选范围内",
        ),
        ("invalid", {"file": "no_rows"}, "file: has no rows", "文件：没有数据行"),
        ("invalid", {"colour": "unknown"}, "", ""),
        ("not_small", {"category": "0104"}, "", ""),
        ("illegal_transition", {"state": "closed", "step": "withdraw"}, "", ""),
        (
            "illegal_transition",
            {"state": "published", "step": "void", "life_cycle": "vote", "possible": "recount, certify"},
            "possible now: Recount, Certify",
            "现在可以办理：重新计票、确认结果",
        ),
        (
            "too_early",
            {"not_before": "2026-03-20T00:30:00+00:00"},
            "possible from 2026-03-20 08:30",
            "2026年3月20日08:30起可以办理",
        ),
    ],
)
def test_fields_are_told_by_name_in_the_readers_language(
    code: str, fields: dict[str, Field], english: str | None, chinese: str
) -> None:
    assert format_detail(code, "", fields, chinese=True) == chinese
    if english is not None:
        assert format_detail(code, "", fields, chinese=False) == english


def test_an_english_sentence_is_translated_or_replaced_by_what_the_fields_tell() -> None:
    assert format_detail(
        "invalid", "many reports are arriving; try again", {"field": "phone"}, chinese=True
    ) == ("正在提交的人较多，请稍后再试")
    assert format_detail("invalid", "from 1 to 7", {"field": "days"}, chinese=True) == "天数应在1到7之间"
    assert (
        format_detail("invalid", "as an older version put it", {"field": "days"}, chinese=True)
        == "天数：有误"
    )
    assert format_detail("invalid", "from 1 to 7", {"field": "days"}, chinese=False) == "from 1 to 7"
