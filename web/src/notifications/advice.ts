import type { OwnContacts } from '../api/types'

export type Advice = 'registerPhone' | 'noTexts' | 'askForEmail' | 'noEmail' | 'noneConnected'

/**
 * Advise a user without any notification channel on how to get one; null if no advice is needed.
 * SMS needs a phone number in the residents' register; e-mail needs the address from a staff invitation.
 */
export function channelAdvice(isResident: boolean, { items, linkable, connected = [] }: OwnContacts): Advice | null {
  if (items.length) return null
  if (isResident && linkable.length) return null
  if (isResident) return connected.includes('sms') ? 'registerPhone' : 'noTexts'
  if (connected.includes('email')) return 'askForEmail'
  return linkable.length ? 'noEmail' : 'noneConnected'
}

/** Return whether the user has an address on any enabled channel. */
export const isReachable = ({ items }: OwnContacts, enabledChannels: string[]): boolean =>
  items.some(({ channel }) => enabledChannels.includes(channel))
