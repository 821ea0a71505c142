"""The Open311 GeoReport v2 API, for existing third-party clients: http://wiki.open311.org/GeoReport_v2/."""

from gateway.open311.routes import ROUTES, blueprint

__all__ = ["ROUTES", "blueprint"]
