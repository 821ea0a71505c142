"""Sends e-mails by SMTP, distinguishing "not sent" from "may have arrived"."""

import re
import smtplib
from uuid import UUID

from chassis.mail import MailSettings, compose_email, connect_smtp, describe_failure
from services.registry.messaging.delivery.message import Email, Outcome, State

_REFUSED_FOR_NOW, _REFUSED = 400, 500
# Limits for a minute, an hour or a day, which these providers report with the code of a final refusal. QQ and
# Tencent Exmail limit the connection, address, domain and sender, and the mail that one mailbox receives.
# NetEase (163) has codes of its own. Source: the providers' lists of bounce messages 退信代码.
_TOO_FREQUENT = re.compile(
    rb"frequency limited|mailbox unavailable or access denied|\b(MI:STC|RP:TRC|HL:IFQ|HL:ICC)\b",
    re.IGNORECASE,
)


class MailServer:
    """A client for the district's mail server."""

    def __init__(self, settings: MailSettings) -> None:
        self._settings = settings

    def send(self, delivery_id: UUID, email: Email) -> Outcome:
        """Send an e-mail. A failure before the body is transmitted means that it was not sent."""
        try:
            client = connect_smtp(self._settings)
        except (OSError, smtplib.SMTPException) as error:
            return Outcome(State.WAITING, reason=describe_failure(error))
        try:
            return self._transmit(client, delivery_id, email)
        finally:
            client.close()

    def find_problem(self) -> str:
        """Log in without sending anything; return the reason for a failure, or an empty string."""
        try:
            connect_smtp(self._settings).close()
        except (OSError, smtplib.SMTPException) as error:
            return describe_failure(error)
        return ""

    def _transmit(self, client: smtplib.SMTP, delivery_id: UUID, email: Email) -> Outcome:
        """Send an e-mail over an open connection, and classify the server's answer."""
        content = compose_email(
            self._settings.sender, delivery_id, to=email.address, subject=email.subject, text=email.text
        )
        try:
            client.ehlo_or_helo_if_needed()
            for code, text in (client.mail(self._settings.sender.addr_spec), client.rcpt(email.address)):
                if code >= _REFUSED_FOR_NOW:
                    return _classify_smtp_error(code, text)
        except (OSError, smtplib.SMTPException) as error:
            return Outcome(State.WAITING, reason=describe_failure(error))
        try:
            code, text = client.data(content)
        except smtplib.SMTPDataError as error:
            return _classify_smtp_error(error.smtp_code, error.smtp_error)
        except OSError, smtplib.SMTPException:
            # The server may have accepted the text, and only its answer was lost.
            return Outcome(State.UNKNOWN, reason="no_answer")
        return _classify_smtp_error(code, text) if code >= _REFUSED_FOR_NOW else Outcome(State.ACCEPTED)


def _classify_smtp_error(code: int, text: bytes | str) -> Outcome:
    if _TOO_FREQUENT.search(text.encode() if isinstance(text, str) else text):
        return Outcome(State.WAITING, reason="smtp_frequency_limited")
    return Outcome(State.FAILED if code >= _REFUSED else State.WAITING, reason=f"smtp_{code}")
