"""Tally sheets 计票单: their arithmetic, their double entry, and their sum. Pure."""

from collections.abc import Iterable, Sequence
from itertools import count

from msgspec.structs import replace

from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.boxes import EnterBoxTotals
from contracts.governance.views.boxes import BoxStage, SheetFigures, WriteInVotes
from contracts.governance.views.elections import NominatedBy
from contracts.vocabulary import Post
from services.governance.vote.boxes import Box, BoxReading, Entry, Polling
from services.governance.vote.errors import BoxTooSmall, TotalsDoNotAddUp
from services.governance.vote.tally import Tally, Total
from services.governance.vote.vote import Nominee, Vote

# A subtotal of fewer papers would reveal too much about individual votes.
MIN_PAPERS = 10
_PAPERS = ("issued", "returned", "invalid", "blank")


def validate_figures(vote: Vote, command: EnterBoxTotals) -> SheetFigures:
    """Return the figures of an entered sheet in a fixed order, so that two entries can be compared.

    Raises: Invalid.
    """
    votes = {each.option: each.votes for each in command.votes}
    if len(votes) < len(command.votes) or votes.keys() != {*vote.printed_options}:
        raise Invalid("enter the votes of every line on the ballot paper, each once", field="votes")
    return SheetFigures(
        **{name: getattr(command, name) for name in _PAPERS},
        votes={option: votes[option] for option in vote.printed_options},
        write_ins=_validate_write_ins(vote, command),
    )


def _validate_write_ins(vote: Vote, command: EnterBoxTotals) -> tuple[WriteInVotes, ...]:
    names = {each.person_id: each.name for each in command.found_persons}
    lines = {(each.post, each.person_id): each.votes for each in command.write_ins}
    if not {post for post, _ in lines} <= {each.post for each in vote.posts}:
        raise Invalid("this ballot paper has no write-in line for that post", field="write_ins")
    if len(lines) < len(command.write_ins) or any(
        (each.post, each.account) in lines for each in vote.nominees
    ):
        raise Invalid("somebody is listed twice for one post; add their votes up", field="write_ins")
    if not {person for _, person in lines} <= names.keys():
        raise Invalid("only an elector can be written in; leave other names out", field="write_ins")
    return tuple(
        WriteInVotes(post=post.value, person_id=person, name=names[person], votes=votes)
        for (post, person), votes in sorted(lines.items())
    )


def refuse_seated(figures: SheetFigures, seated: Iterable[Nominee]) -> None:
    """Refuse write-ins for people who have already won that post or a higher one. Raises: Invalid."""
    held = {(each.account, post) for each in seated for post in [*Post][[*Post].index(each.post) :]}
    if any((each.person_id, each.post) in held for each in figures.write_ins):
        raise Invalid(
            "this person is elected already; leave the line out, and count a paper with no other as invalid",
            field="write_ins",
        )


def check_arithmetic(vote: Vote, figures: SheetFigures, *, listed: int) -> None:
    """Check that a sheet's figures add up, for a box with `listed` electors on its signing list.

    Raises: TotalsDoNotAddUp.
    """
    issued, returned = figures.issued, figures.returned
    valid = returned - figures.invalid - figures.blank
    if issued > listed:
        raise TotalsDoNotAddUp(
            f"{issued} papers were issued, but the list has {listed} electors; count the signatures again",
            field="issued",
        )
    if returned > issued:
        raise TotalsDoNotAddUp(
            f"{returned} papers were returned, but only {issued} issued; count both again, "
            "and if that is true, tell the district",
            field="returned",
        )
    if min(valid, figures.invalid, figures.blank) < 0:
        raise TotalsDoNotAddUp("more papers are invalid or blank than were returned", field="invalid")
    _check_votes(vote, figures, valid)


def _check_votes(vote: Vote, figures: SheetFigures, valid: int) -> None:
    every = [*figures.votes.values(), *(each.votes for each in figures.write_ins)]
    if not 0 <= min(every) <= max(every) <= valid:
        raise TotalsDoNotAddUp(
            f"one line has {max(every)} votes, but only {valid} papers are valid", field="votes"
        )
    for post, seats, options in vote.sections:
        written = sum(each.votes for each in figures.write_ins if each.post == post)
        given = written + sum(figures.votes.get(option, 0) for option in options)
        if given > seats * valid:
            raise TotalsDoNotAddUp(
                f"these lines add up to {given} votes, but {valid} valid papers give at most {seats * valid}",
                field="votes",
                post=post,
            )
    if sum(every) < valid:
        raise TotalsDoNotAddUp(
            f"all lines add up to {sum(every)} votes, fewer than the {valid} valid papers; "
            "papers without a mark are blank",
            field="votes",
        )


def enter(polling: Polling, box: Box, entry: Entry, *, needs_leader: bool) -> Box:
    """录入票箱: add an entry, and settle the box if another person has entered the same figures.

    With `needs_leader`, one of the two must be on the committee that leads the vote.

    Raises: Conflict, Invalid, BoxTooSmall.
    """
    if box.stage is BoxStage.MIXED:
        raise Conflict("this box was mixed into another; enter the sheet there")
    if box.stage is BoxStage.SETTLED:
        raise Conflict("this box is settled; if its figures are wrong, recount it")
    if not entry.evidence and not box.reading.evidence:
        raise Invalid("add a photo of the signed tally sheet", field="evidence")
    can_mix = box.is_unopened and any(each.is_unopened for each in polling.boxes if each is not box)
    if can_mix and 0 < entry.figures.returned < MIN_PAPERS:
        raise BoxTooSmall(at_least=MIN_PAPERS)
    others = [each for each in box.reading.latest.values() if each.by != entry.by]
    partners = [each for each in others if entry.leads or each.leads or not needs_leader]
    if others and not partners:
        raise Conflict("a clerk has entered this box; a member of the election committee enters it next")
    agrees = any(not list_differences(entry.figures, each.figures) for each in partners)
    reading = BoxReading(entries=(*box.reading.entries, entry), settled=entry.figures if agrees else None)
    return replace(box, reading=reading)


def list_differences(one: SheetFigures, other: SheetFigures) -> tuple[str, ...]:
    """Return the names of the figures in which two entries differ."""
    written = [
        [(each.post, each.person_id, each.votes) for each in sheet.write_ins] for sheet in (one, other)
    ]
    return (
        *(name for name in _PAPERS if getattr(one, name) != getattr(other, name)),
        *(option for option, votes in one.votes.items() if other.votes.get(option) != votes),
        *(("write_ins",) if written[0] != written[1] else ()),
    )


def list_disputed_figures(box: Box) -> tuple[str, ...]:
    """Return the figures in which the last two people to enter a box disagree."""
    if box.stage is not BoxStage.DISPUTED:
        return ()
    last = box.reading.entries[-1]
    before = next(each for each in reversed(box.reading.entries) if each.by != last.by)
    return list_differences(last.figures, before.figures)


def add_write_ins(vote: Vote, sheets: Iterable[SheetFigures]) -> Vote:
    """Return the vote with an added option for each person written in on these sheets."""
    if not vote.posts:
        return vote
    names = {(Post(each.post), each.person_id): each.name for sheet in sheets for each in sheet.write_ins}
    # A recount keeps the codes, since a withdrawal and the earlier count refer to them.
    known = {(each.post, each.account): each.code for each in vote.slate}
    taken = {*vote.options, *vote.withdrawn}
    codes = (code for number in count(1) if (code := f"w{number}") not in taken)
    written = tuple(
        Nominee(
            code=known.get((post, person)) or next(codes),
            name=name,
            account=person,
            post=post,
            nominated_by=NominatedBy.ELECTORS,
            write_in=True,
        )
        for (post, person), name in sorted(names.items())
    )
    slate = (*vote.nominees, *written)
    return replace(vote, slate=slate, options=tuple(each.code for each in slate))


def get_votes_by_option(vote: Vote, sheet: SheetFigures) -> dict[str, int]:
    """Return a sheet's votes by option. The vote must already have options for its write-ins."""
    codes = {(each.post.value, each.account): each.code for each in vote.slate if each.write_in}
    written = {codes[each.post, each.person_id]: each.votes for each in sheet.write_ins}
    return dict.fromkeys(vote.options, 0) | sheet.votes | written


def add_sheets(counted: Tally, vote: Vote, sheets: Sequence[SheetFigures]) -> Tally:
    """Add tally sheets to the tally of single ballots. Blank papers count as invalid."""
    votes = [get_votes_by_option(vote, each) for each in sheets]
    return Tally(
        all=counted.all.add_total(Total(heads=sum(each.returned for each in sheets))),
        options={
            option: total.add_total(Total(heads=sum(each[option] for each in votes)))
            for option, total in counted.options.items()
        },
        invalid=counted.invalid.add_total(Total(heads=sum(each.invalid + each.blank for each in sheets))),
    )
