"""The facts that hide a case from local staff, and the staff posts whose mention holds a report back."""
