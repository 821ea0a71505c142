"""Which reports are kept from the street in which they lie."""

import pytest

from services.intake.case.steps.screening import screen_report
from tests.unit.intake.builders import a_case


@pytest.mark.parametrize(
    ("text", "is_kept"),
    [
        ("向街道反映多次没人管", True),
        ("向街道反映小区积水，没人管", True),
        ("河西街道不作为", True),
        ("镇干部骂人", True),
        ("找了韩秀梅三次都不管", True),
        ("河西街道柳林社区的路灯坏了没人修", False),
        ("请问街道几点上班", False),
    ],
)
def test_a_report_that_finds_fault_with_a_street_is_kept_from_it(text, is_kept):
    case = a_case(text=text)
    assert screen_report(case, ("韩秀梅",)).privacy.blames_street is is_kept
