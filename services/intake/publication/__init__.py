"""The signed publication of cases, figures and archive log; see docs/reference/publication.md."""
