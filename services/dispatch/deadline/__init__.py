"""Deadlines 时限: each department's due time, the ledger of granted deadlines, and timers."""
