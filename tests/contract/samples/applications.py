"""One fixed instance of each message about the catalogue and applications."""

from typing import Any
from uuid import UUID

from contracts.intake.application_queries import GetCatalogue, ListApplications
from contracts.intake.commands.applications import (
    SaveCatalogueItem,
    SupplyPapers,
    TakeApplication,
    VoidCertificate,
)
from contracts.intake.views.applications import (
    ApplicationList,
    ApplicationSummary,
    Catalogue,
    CatalogueItem,
    CatalogueReceipt,
)
from contracts.intake.views.cases import PersonsOfCase
from contracts.registry.views.people import CasePersonName, CasePersonNames
from tests.contract.samples.common import CASE, COMMAND

_APPLICANT, _ERRAND, _NUMBER = UUID(int=1), UUID(int=2), "140303-20260302-000001"
_SERVICE: dict[str, Any] = {
    "code": "old-age",
    "name": "高龄津贴",
    "eligibility": "年满80周岁。",
    "papers": ("身份证",),
    "category": "0804",
    "department": "MZJ",
    "working_days": 10,
}
COMMANDS = (
    SaveCatalogueItem(command_id=COMMAND, **_SERVICE),
    TakeApplication(command_id=COMMAND, case_id=CASE, item="old-age", applicant=_APPLICANT, grid="c01-g01"),
    SupplyPapers(command_id=COMMAND, case_id=CASE, received=("身份证",)),
    VoidCertificate(command_id=COMMAND, case_id=CASE, reason="选错了申请人。"),
)
QUERIES = (GetCatalogue(), ListApplications(errand=_ERRAND, applicant=UUID(int=7), mine=True))
ANSWERS = (
    Catalogue(items=(CatalogueItem(**_SERVICE),), categories=("0804",)),
    CatalogueReceipt(code="old-age"),
    ApplicationList(
        items=(ApplicationSummary(case_id=CASE, number=_NUMBER, state="classified", needs_papers=False),)
    ),
    PersonsOfCase(person_ids=(_APPLICANT,), number=_NUMBER),
    CasePersonNames(items=(CasePersonName(person_id=_APPLICANT, name="王女士"),)),
)
