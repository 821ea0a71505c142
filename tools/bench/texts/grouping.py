"""Measures the CPU time of grouping generated cases: `python -m tools.bench.texts.grouping [CASES]`."""

import argparse
import sys
import time
from datetime import UTC, datetime

from services.intake.recurring.grouping import Report, regroup
from services.registry.places import reference_data
from tools.bench.generated.reports import Reports


def main() -> None:
    """Group the cases once, and print what it took."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", type=int, nargs="?", default=100_000)
    cases = Reports(parser.parse_args().cases, reference_data.read(), until=datetime.now(UTC))
    reports = [
        Report(each.case_id, each.report.text, each.classification.category, each.place.grid)
        for each in cases
    ]
    started_s = time.process_time()
    problems = regroup(reports)
    took_s = time.process_time() - started_s
    sys.stdout.write(f"{len(reports):,} cases, {len(problems):,} problems, {took_s:.1f} s of CPU\n")


if __name__ == "__main__":
    main()
