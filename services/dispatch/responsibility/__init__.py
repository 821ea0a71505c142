"""The responsibility matrix 责任清单, departments and calendar, mirrored from registry."""
