"""Encryption, signatures and hash trees."""
