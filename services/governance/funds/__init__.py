"""The money of communities 费随事转: a ledger by double entry, in whole fen."""
