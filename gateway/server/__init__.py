"""The HTTP server: gunicorn's worker, its sockets and its threads."""
