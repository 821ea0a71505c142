"""Requests and responses: headers, parsing and error documents."""
