"""The views and receipts with which governance answers, by subject."""
