"""The reasons that the product logs are shown in one language."""

import re
from pathlib import Path

from msgspec import UNSET

from contracts.vocabulary import Name
from services.registry import service
from services.registry.residents.people.reasons import split_stock_reason


def test_a_stock_reason_is_split_and_a_typed_one_is_not() -> None:
    assert split_stock_reason("社区服务 community services") == Name(zh="社区服务", en="community services")
    assert split_stock_reason("核对护照 passport") is UNSET


def test_every_bilingual_reason_in_the_source_can_be_split() -> None:
    pattern = re.compile(r'(?:REASON = |reason=|ListPurpose\.\w+: )"([\u4e00-\u9fff：]+ [a-z][^"{]*)"')
    files = Path(service.__file__).parent.rglob("*.py")
    logged = {reason for each in files for reason in pattern.findall(each.read_text(encoding="utf-8"))}
    assert logged
    assert [each for each in logged if split_stock_reason(each) is UNSET] == []
