"""What has been sent before: the same report, or the same photo."""
