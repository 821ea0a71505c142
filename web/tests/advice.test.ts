import { expect, test } from 'vitest'
import type { OwnContacts } from '../src/api/types'
import { channelAdvice, isReachable } from '../src/notifications/advice'

const contacts = (given: Partial<OwnContacts>): OwnContacts => ({ items: [], linkable: [], connected: [], ...given })

test('only a resident is sent to register a phone, and only where text messages are sent', () => {
  expect(channelAdvice(true, contacts({ connected: ['sms'] }))).toBe('registerPhone')
  expect(channelAdvice(true, contacts({ connected: ['email'] }))).toBe('noTexts')
  expect(channelAdvice(false, contacts({ connected: ['sms'] }))).toBe('noneConnected')
})

test('staff learn which way is open to them until one reaches them', () => {
  expect(channelAdvice(false, contacts({ connected: ['sms', 'email'] }))).toBe('askForEmail')
  expect(channelAdvice(false, contacts({ connected: ['wecom'], linkable: ['wecom'] }))).toBe('noEmail')
  expect(
    channelAdvice(false, contacts({ connected: ['email'], items: [{ channel: 'email', address: 'a' }] })),
  ).toBeNull()
})

test('a channel reaches somebody only if it has an address and is switched on', () => {
  const byEmail = contacts({ items: [{ channel: 'email', address: 'a' }] })
  expect(isReachable(byEmail, ['wecom', 'email'])).toBe(true)
  expect(isReachable(byEmail, ['wecom'])).toBe(false)
  expect(isReachable(contacts({}), ['email'])).toBe(false)
})
