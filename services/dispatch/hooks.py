"""The hook to which dispatch's features attach their texts about cases."""

from chassis.features import Hook
from services.blackout import TextTable

# Tables with texts that may quote a report, which are blacked out when words are erased from it.
CASE_TEXTS = Hook[TextTable]("services.dispatch.service")
