"""What concerns the whole of registry: the audit chain and the nightly clean-up."""

from chassis.features import Every, Feature, impersonal
from services import retention
from services.registry import audit

AUDIT = audit.HeadLog()

GENERAL = Feature(
    timers=(
        Every("delete_old", retention.delete_nightly, seconds=3600.0),
        Every("log_audit_head", AUDIT.write, seconds=5.0, eager=True),
    ),
    tables=(impersonal("audit_link"),),
)
