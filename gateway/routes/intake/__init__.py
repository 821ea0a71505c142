"""Routes of intake: cases from report to archive, and the figures about them."""
