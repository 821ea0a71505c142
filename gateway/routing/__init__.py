"""Declaring routes, authorizing and forwarding their requests, and describing them in OpenAPI."""
