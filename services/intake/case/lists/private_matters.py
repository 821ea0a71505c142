"""SQL that says how much of a case `c` may be published."""

from contracts.procedures import PROCEDURES
from contracts.vocabulary import WATCH
from services.intake.case.lists.conditions import IS_CONFIDENTIAL, PROCEDURE

_PUBLIC = ", ".join(f"'{name}'" for name, rules in PROCEDURES.items() if rules.public)

# Even the category of such a case is not told to somebody who asks by its number.
IS_WITHHELD = f"({IS_CONFIDENTIAL} OR c.audience IS NOT NULL)"
# A watch's alarm stays with its community.
IS_PRIVATE = f"({IS_WITHHELD} OR {PROCEDURE} NOT IN ({_PUBLIC}) OR c.category IS NOT DISTINCT FROM '{WATCH}')"
# A report without a category may turn out to be private, and what was published cannot be taken back.
HIDES_PLACE = f"(c.category IS NULL OR {IS_PRIVATE})"
