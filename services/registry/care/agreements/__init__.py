"""Co-building agreements 共驻共建协议 with local units; their pledges are stored as commitments."""
