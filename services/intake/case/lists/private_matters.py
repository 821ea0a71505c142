"""SQL that says how much of a case `c` may be published."""

from contracts.procedures import PROCEDURES
from services.intake.case.lists.conditions import IS_CONFIDENTIAL, PROCEDURE

_PUBLIC = ", ".join(f"'{name}'" for name, rules in PROCEDURES.items() if rules.public)

IS_PRIVATE = f"({IS_CONFIDENTIAL} OR {PROCEDURE} NOT IN ({_PUBLIC}))"
# A report without a category may turn out to be private, and what was published cannot be taken back.
HIDES_PLACE = f"(c.category IS NULL OR {IS_PRIVATE})"
