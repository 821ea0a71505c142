"""The days of the State Council's notices (gov.cn), in their forms, against the package holidays."""

import io
import zipfile
from datetime import date

import pytest

from services.registry.places.calendar.notice import apply_notice, list_changed_days, parse_notice
from services.registry.places.calendar.published import build_year, load_published_year
from services.registry.places.organisation.errors import ReferenceDataError

NOTICES = {
    2015: """关于2015年部分节假日安排的通知
一、元旦：1月1日至3日放假调休，共3天。1月4日（星期日）上班。
二、春节：2月18日至24日放假调休，共7天。2月15日（星期日）、2月28日（星期六）上班。
三、清明节：4月5日放假，4月6日（星期一）补休。
四、劳动节：5月1日放假，与周末连休。
五、端午节：6月20日放假，6月22日（星期一）补休。
六、中秋节：9月27日放假。
七、国庆节：10月1日至7日放假调休，共7天。10月10日（星期六）上班。""",
    2019: """关于2019年部分节假日安排的通知
一、元旦：2018年12月30日至2019年1月1日放假调休，共3天。2018年12月29日（星期六）上班。
二、春节：2月4日至10日放假调休，共7天。2月2日（星期六）、2月3日（星期日）上班。
三、清明节：4月5日放假，与周末连休。
四、劳动节：5月1日放假。
五、端午节：6月7日放假，与周末连休。
六、中秋节：9月13日放假，与周末连休。
七、国庆节：10月1日至7日放假调休，共7天。9月29日（星期日）、10月12日（星期六）上班。""",
    2024: """成文日期：2023年10月25日
关于2024年
部分节假日安排的通知
　　一、元旦：1月1日放假，与周末连休。
　　二、春节：2月10日至17日放假调休，共8天。2月4日（星期日）、2月18日（星期日）上班。
鼓励安排职工在除夕（2月9日）休息。
　　三、清明节：4月4日至6日放假调休，共3天。4月7日（星期日）上班。
　　四、劳动节：5月1日至5日放假调休，共5天。4月28日（星期日）、5月11日（星期六）上班。
　　五、端午节：6月10日放假，与周末连休。
　　六、中秋节：9月15日至17日放假调休，共3天。9月14日（星期六）上班。
　　七、国庆节：10月1日至7日放假调休，共7天。9月29日（星期日）、10月12日（星期六）上班。
2023年10月25日""",
    2025: """关于2025年部分节假日安排的通知
一、元旦：1月1日（周三）放假1天，不调休。
二、春节：1月28日（农历除夕、周二）至2月4日（农历正月初七、周二）放假调休，共8天。
1月26日（周日）、2月8日（周六）上班。
三、清明节：4月4日（周五）至6日（周日）放假，共3天。
四、劳动节：5月1日（周四）至5日（周一）放假调休，共5天。4月27日（周日）上班。
五、端午节：5月31日（周六）至6月2日（周一）放假，共3天。
六、国庆节、中秋节：10月1日（周三）至8日（周三）放假调休，共8天。9月28日（周日）、10月11日（周六）上班。""",
}
MAY_DAY = "关于调整2019年劳动节假期安排的通知 2019年5月1日至4日放假调休，共4天。4月28日、5月5日上班。"
PARADE = "关于2015年9月放假的通知 9月3日至5日放假调休，共3天。9月6日上班。"


def loaded(*texts):
    years = {}
    for text in texts:
        notice = parse_notice(text if isinstance(text, bytes) else text.encode())
        found = apply_notice(notice, lambda number: years.get(number) or build_year(number))
        years.update({each.year: each for each in found})
    return years


@pytest.mark.parametrize(("year", "later"), [(2015, [PARADE]), (2019, [MAY_DAY]), (2024, []), (2025, [])])
def test_a_notice_and_a_later_partial_one_give_the_published_year(year, later):
    assert loaded(NOTICES[year], *later)[year] == load_published_year(year)


def test_days_of_december_go_into_the_year_before_and_outlast_its_own_notice():
    before = NOTICES[2019].replace("2019", "2018").splitlines()[0] + "".join(
        f"{month}月2日放假。" for month in range(1, 7)
    )
    year = loaded(NOTICES[2019], before)[2018]
    assert (year.holidays[-1], year.working_weekends) == (date(2018, 12, 31), (date(2018, 12, 29),))


def test_a_partial_table_changes_its_own_day_alone():
    notice = parse_notice(b"date,works\n2025-03-03,no\n")
    assert not notice.is_whole
    assert list_changed_days(apply_notice(notice, load_published_year), load_published_year) == {
        date(2025, 3, 3): False
    }


def as_word(text):
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as word:
        word.writestr("word/document.xml", "".join(f"<w:r><w:t>{each}</w:t></w:r>" for each in text))
    return stream.getvalue()


@pytest.mark.parametrize(
    "saved",
    [
        as_word,
        lambda text: text.encode("gb18030"),
        lambda text: text.encode("utf-16"),
        lambda text: ("<html><p>" + text.replace("\n", "</p>&nbsp;<p class='a'>")).encode(),
        lambda text: "\u200b ".join(text.replace("1", "１")).encode(),
    ],
    ids=["Word", "GB 18030", "UTF-16", "web page", "copied from a PDF"],
)
def test_a_notice_is_read_however_it_was_saved(saved):
    assert loaded(saved(NOTICES[2025]))[2025] == load_published_year(2025)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (NOTICES[2025].partition("\n")[2], "paste it with its title"),
        (NOTICES[2025].replace("至8日", "至6日"), "do not add up, at “10月1日至6日"),
        (NOTICES[2025].replace("5月31日", "5月32日"), "do not add up"),
        (NOTICES[2025].replace("4月4日（周五）至6日（周日）放假", "另行通知"), "do not add up, at “清明节"),
        (NOTICES[2025].replace("2025", "2026"), "working day anyway"),
        ("%PDF-1.7", "paste its text"),
    ],
)
def test_a_notice_that_is_not_understood_whole_is_refused(text, reason):
    with pytest.raises(ReferenceDataError, match=reason):
        parse_notice(text.encode())
