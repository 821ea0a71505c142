"""What keeps a case from local staff, and the posts whose mention holds a report back."""
