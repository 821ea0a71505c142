"""Protection of personal data: access, correction and deletion requests 个人信息申请, and key rotation."""
