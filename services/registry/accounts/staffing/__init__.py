"""Staff accounts from a spreadsheet, and their invitation slips."""
