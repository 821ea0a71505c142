from tools.bench.storage import Reading, build_table


def rows(readings):
    return {
        name: rest
        for name, *rest in zip(*(each.cells for each in build_table(readings).columns), strict=True)
    }


def test_the_slope_leaves_out_what_an_empty_cell_takes():
    shown = rows(
        [
            Reading(100, {"intake.cases": 1000.0, "registry.place": 500.0}, {"figures": 8.0}),
            Reading(500, {"intake.cases": 5000.0, "registry.place": 500.0}, {"figures": 9.0}),
        ]
    )
    assert shown["KB a case"] == ["15.0", "11.0"]
    assert shown["slope"] == ["", "10.0"]
    assert shown["figures, ms"] == ["8.0", "9.0"]


def test_a_cell_that_was_past_both_numbers_has_no_slope():
    same = Reading(700, {"intake.cases": 7000.0}, {})
    assert rows([same, same])["slope"] == ["", ""]
