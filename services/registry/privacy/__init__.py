"""What people ask about their own data 个人信息申请: to have it corrected, or deleted."""
