"""Passing an order down 转派, and the review 审核 of an answer before it leaves its unit."""
