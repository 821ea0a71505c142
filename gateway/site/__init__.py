"""The public site: server-rendered pages of the district's published data, which need no JavaScript."""
