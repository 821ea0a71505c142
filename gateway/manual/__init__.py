"""The user manual of `docs/user`: its pages as HTML, and the section for each screen."""
