"""The Open311 discovery document: http://wiki.open311.org/Service_Discovery/."""

from chassis.local_time import to_local_day
from contracts.text import Text
from gateway.app_services import app_services, public_url, system_time
from gateway.http.errors import wants_chinese
from gateway.open311.rendering import TYPES, Value

_SPECIFICATION = "http://wiki.open311.org/GeoReport_v2"
_CONTACT = Text("The district's guidance centre", "区社会服务管理指导中心")
_KEY_SERVICE = Text("Ask the operators of the district for an api_key", "请向本区运维人员申请 api_key")


def build_discovery_document() -> Value:
    """Return the discovery document. Its changeset is today's date, since services can change daily."""
    changeset = f"{to_local_day(system_time())} 00:00"
    is_production = app_services().settings.mode == "production"
    chinese = wants_chinese()
    return {
        "changeset": changeset,
        "contact": _CONTACT.zh if chinese else _CONTACT.en,
        "key_service": _KEY_SERVICE.zh if chinese else _KEY_SERVICE.en,
        "endpoints": [
            {
                "specification": _SPECIFICATION,
                "url": f"{public_url().rstrip('/')}/open311/v2",
                "changeset": changeset,
                "type": "production" if is_production else "test",
                "formats": list(TYPES.values()),
            }
        ],
    }
