"""The folder from which a machine without a network is installed; see docs/operator/installation.md."""
