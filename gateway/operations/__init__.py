"""Monitoring for operators: the status of each part of the cell, alerts, and alert e-mails."""
