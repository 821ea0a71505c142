"""The e-mail that invites a member of staff to set a password. Pure."""

from datetime import datetime

from chassis.local_time import SHANGHAI
from contracts.registry.views.district import DistrictView
from services.registry.messaging.delivery.message import Email
from services.registry.places.district.district import format_signature

_SUBJECT = "桥头系统：请设置密码 Set your Qiaotou password"
_TEXT = """{name}，您好：

请打开下面的链接，为账号 {login} 设置密码。链接只能使用一次，有效期至 {until}。

{link}

如有疑问，请联系本区运维人员。请勿转发此邮件。


Please open the link above to set the password of your account {login}. It works once, until {until}.
Questions? Ask the administrator of your district. Do not forward this e-mail.
"""


def compose_invitation_email(
    address: str, name: str, login: str, link: str, *, until: datetime, district: DistrictView
) -> Email:
    """Return the e-mail with the link of an invitation."""
    ends = f"{until.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
    text = _TEXT.format(name=name, login=login, link=link, until=ends)
    if signature := format_signature(district):
        text += f"\n{signature}\n"
    return Email(address=address, subject=f"{district.name_zh}{_SUBJECT}", text=text)
