"""Prints the report of the half-year in Chinese and English, beside the figures of the source article."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from rich import box
from rich.console import Console
from rich.table import Table

from contracts.registry.events import Tier
from demo.plans.volumes import BACKLOG, BACKLOG_OPEN, REPORTED, STILL_OPEN
from demo.report import CommunityFigures, DemoReport, Ratio
from services.registry.places.reference_data import ReferenceData

_FIGURES = {
    "on_time": "按期办结率 answered in time",
    "response": "响应率 contacted in time",
    "rework": "重办率 done again",
    "resolution": "解决率 resolved, as the reporters say",
    "overall_satisfaction": "满意率 satisfied",
    "unreachable": "未联系上 could not be reached",
}
_YES, _NO = "[green]✓[/green]", "[red]✗[/red]"
_FIRST = 10
FICTIONAL = "*"


def show(report: DemoReport, names: Mapping[str, tuple[str, str]], console: Console) -> None:
    """Print the report; `names` are the Chinese and English name of each community."""
    console.print()
    console.print(_build_community_table(report, names))
    console.print(f"\n[dim]{FICTIONAL} 虚构名称: the article does not name this community.[/dim]\n")
    console.print(_build_other_figures_table(report))
    for line in _compare_with_article(report):
        console.print(line)
    console.print()
    for line in _describe_verification(report):
        console.print(line)


def _build_community_table(report: DemoReport, names: Mapping[str, tuple[str, str]]) -> Table:
    last = report.communities_in_the_district
    table = Table(
        title="桥头模式 2012年6月至11月 · Half a year, 1 June to 30 November 2012\n",
        title_justify="left",
        title_style="bold",
        header_style="bold",
        # The table fits into 80 columns.
        box=box.SIMPLE_HEAD,
        padding=(0, 1, 0, 0),
        pad_edge=False,
        show_edge=False,
        show_footer=True,
        footer_style="bold",
    )
    whole = report.communities
    found = sum(each.found_by_others for each in whole)
    footers = (
        "合计 together",
        str(report.reported),
        str(report.closed),
        str(report.open),
        _format_percent((report.closed, report.reported)),
        "",
        _format_percent((report.reported, report.reported + found)),
        "",
    )
    headers = (
        "社区 community",
        "上报\nreported",
        "结案\nclosed",
        "在办\nopen",
        "办结率\ncompletion",
        f"名次\nof {last}",
        "上报率\nreporting",
        f"名次\nof {last}",
    )
    for place, (header, footer) in enumerate(zip(headers, footers, strict=True)):
        table.add_column(header, footer, justify="right" if place else "left", no_wrap=True)
    for each in whole:
        table.add_row(*_iter_community_cells(each, names))
    return table


def _iter_community_cells(community: CommunityFigures, names: Mapping[str, tuple[str, str]]) -> Iterator[str]:
    yield " ".join(names[community.code])
    yield str(community.reported)
    yield str(community.closed)
    yield str(community.open)
    yield _format_percent((community.closed, community.reported))
    yield _format_rank(community.completion_rank)
    yield _format_percent((community.reported, community.reported + community.found_by_others))
    yield _format_rank(community.reporting_rank)


def _build_other_figures_table(report: DemoReport) -> Table:
    table = Table.grid(padding=(0, 2))
    closed, disputes = report.disputes
    settled, petitions = report.petitions
    table.add_row("矛盾纠纷 disputes", f"{disputes}, 化解 settled {closed}")
    table.add_row("  协议已履行 agreement kept", str(report.procedures.agreements_kept))
    table.add_row("  转为信访 became a petition", str(report.procedures.became_petitions))
    table.add_row("历史信访积案 old petitions", f"{petitions}, 化解 settled {settled}")
    table.add_row("当场解决 settled on the spot", f"{report.spot}, counted apart")
    table.add_row("\n[dim]全区 the whole district[/dim]")
    for name, words in _FIGURES.items():
        table.add_row(words, _format_percent(report.district[name]))
    return table


def _compare_with_article(report: DemoReport) -> Iterator[str]:
    yield ""
    if report.scale != 1.0:
        yield f"[dim]At scale {report.scale:g} the volumes are not those of the article.[/dim]"
        return
    closed = REPORTED - STILL_OPEN
    same = (report.reported, report.closed) == (REPORTED, closed)
    ranks = [rank for each in report.communities for rank in (each.completion_rank, each.reporting_rank)]
    matters = all(rank is not None and rank <= _FIRST for rank in ranks)
    petitions = report.petitions == (BACKLOG - BACKLOG_OPEN, BACKLOG)
    yield "[bold]原文 The article[/bold]"
    yield f"{_mark(same)} 共上报反映各类问题{REPORTED}件，处理解决{closed}件，办结率达97%"
    yield f"  [dim]{REPORTED} matters reported, {closed} of them resolved: a completion rate of 97%[/dim]"
    yield f"{_mark(matters)} 在全区38个社区……上报率和办结率方面均位居前10名"
    yield "  [dim]among the first ten of the district's 38 communities by both rates[/dim]"
    yield f"{_mark(petitions)} 共化解各类历史信访积案8件，仅剩的一件也正在协商解决中"
    yield "  [dim]eight petitions of the backlog resolved, the only one left is being worked at[/dim]"


def _describe_verification(report: DemoReport) -> Iterator[str]:
    verified = report.verified
    yield f"{_mark(report.as_planned)} The API counts what the plan of seed {report.seed} foresaw."
    yield (
        f"{_mark(verified.holds)} The verifier recomputed {verified.figures:,} figures of {verified.cases:,} "
        f"cases from {verified.events:,} published entries, and {verified.seals:,} seals"
        f"{'.' if verified.holds else ': they do not hold.'}"
    )
    yield f"{_mark(verified.agrees_with_api)} Verifier and API agree on every community's figures and ranks."
    yield f"[dim]Once more: .venv/bin/qiaotou-verify publication {_shorten_path(report.publication)}[/dim]"
    for finding in verified.findings:
        yield f"[red]✗[/red] {finding}"


def _shorten_path(path: str) -> str:
    here = Path.cwd()
    return str(Path(path).relative_to(here) if Path(path).is_relative_to(here) else path)


def _format_percent(ratio: Ratio) -> str:
    above, below = ratio
    tenths = (2000 * above + below) // (2 * below) if below else None
    return "—" if tenths is None else f"{tenths // 10}.{tenths % 10}%"


def _format_rank(rank: int | None) -> str:
    return "—" if rank is None else str(rank)


def _mark(holds: bool) -> str:  # noqa: FBT001 - one thing is asked
    """Return the mark that shows whether a check has passed."""
    return _YES if holds else _NO


def map_community_names(data: ReferenceData) -> dict[str, tuple[str, str]]:
    """Return the name of each community, Chinese and English; fictional ones are marked."""
    found = {}
    for place in data.places:
        if place.tier is Tier.COMMUNITY:
            chinese = place.name_zh.removesuffix("(虚构)").removesuffix("社区")
            english = place.name_en.removesuffix(" (fictional)").removesuffix(" community")
            found[place.code] = (chinese, f"{english}{FICTIONAL if place.fictional else ''}")
    return found
