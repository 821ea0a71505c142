"""What a cell publishes of its cases, figures and archive; docs/reference/publication.md is the format."""
