"""The double-entry ledger of community funds, which tasks and funds both write to."""
