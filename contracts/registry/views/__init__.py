"""The views and receipts with which registry answers, by subject."""
