"""Text messages and e-mails to people, sent after the commit of whatever caused them.

Registry holds the contacts, so it does all sending: no phone, address or text ever leaves it by a message. To
send something, add it to the unit of work that decides on it:

    letter = Email(address=address, subject=subject, text=text)
    uow.store(Deliveries).append(Delivery(delivery_id=uuid4(), content=letter, lifetime=timedelta(days=7)))

It is stored encrypted in the same transaction, and sent within seconds of the commit. An id is sent once,
however often it is added; give a new one to send again. `chassis.mail.is_address` checks an address
beforehand, `settings.configured(Channel.EMAIL)` whether the channel is set up, and `repository.states` tells
what has become of deliveries.
"""
