"""Community funds 费随事转: commands and queries on the ledger, in whole fen."""
