"""The views and receipts with which intake answers, by subject."""
