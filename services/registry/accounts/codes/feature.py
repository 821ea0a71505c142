"""Signing in with one-time codes and with WeChat."""

from chassis.features import Every, Feature, erased
from services.registry.accounts.codes import queries, wechat, window

CODES = Feature(
    queries=(*queries.QUERIES, *window.QUERIES, *wechat.QUERIES),
    timers=(Every("forget_old_codes", queries.forget_old_codes, seconds=60.0),),
    tables=(erased("login_code"),),
)
