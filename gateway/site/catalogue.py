"""The page of the services that people can apply for 办事指南."""

from typing import Any

from contracts.intake.application_queries import GetCatalogue
from gateway.app_services import send_query
from gateway.site.pages import page
from gateway.site.words import Words


@page("/services", "services.html")
def show_services(_words: Words) -> dict[str, Any]:
    """Show each service with its conditions, papers and time limit."""
    return {"services": [each for each in send_query(GetCatalogue()).items if each.offered]}
