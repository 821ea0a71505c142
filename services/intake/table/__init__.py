"""The table of cases: any view of them, with totals, and the rows of its export."""
