import { callerId } from '../../api/call'
import { api } from '../../api/client'
import type { Account } from '../../api/types'
import { deviceName } from '../../session/device'
import { eraseCopies, lookupCodes } from '../../session/erasure'
import { account, startSession, leaveAccount, renewing, type SentCode } from '../../session/session'
import { allEntries, updateEntry } from '../../storage/store'
import { now } from '../../time/clock'

/** Start a guest session without a phone number. */
export async function signInAsGuest(): Promise<void> {
  const session = await api.post('/sessions/guests', { device: deviceName() })
  saveLookupCode(session.account, session.lookup_code)
  await startSession(session.account)
}

let hasRenewed = false

/** Renew an ended session without being asked, but only once: a browser that keeps no cookie would never stop. */
export function renewOnce(): void {
  if (!hasRenewed) renewing.value = hasRenewed = true
}

/** Replace a guest that the server has lost in a restore, and move the unsent reports to the new one. */
export async function replaceLostGuest(): Promise<void> {
  const lostId = callerId()
  const session = await api.post('/sessions/guests', { device: deviceName() })
  const ownEntries = (await allEntries()).filter(({ owner }) => owner === lostId)
  const unsentReportKeys = ownEntries
    .filter(({ kind, state }) => kind === 'report' && state !== 'arrived')
    .map(({ key }) => key)
  for (const { key } of ownEntries.filter(each => unsentReportKeys.includes(each.after ?? each.key)))
    await updateEntry(key, ({ attachments }) => ({
      owner: session.account.account_id,
      attachments: attachments.map(each => ({ ...each, mediaId: null })),
      sent: null,
    }))
  await eraseCopies(lostId)
  localStorage.lookupCodes = JSON.stringify({ ...lookupCodes(), [lostId]: undefined })
  saveLookupCode(session.account, session.lookup_code)
  await leaveAccount(session.account)
  location.assign('/records')
}

export async function signInByLookupCode(code: string): Promise<void> {
  const session = await api.post('/sessions/lookup', { lookup_code: code, device: deviceName() })
  saveLookupCode(session.account, normalizeLookupCode(code))
  await switchAccount(session.account)
}

/** Open what a number has reported as a guest, even if it is on the register by now. */
export async function signInAsPhoneGuest(sent: SentCode): Promise<void> {
  const session = await api.post('/sessions/residents', { ...sent, as_guest: true, device: deviceName() })
  await switchAccount(session.account)
}

/** Correct the spacing and look-alike characters in a typed code. */
const normalizeLookupCode = (typed: string): string =>
  typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1')
    .replace(/(.{4})(?=.)/g, '$1-')

function saveLookupCode({ account_id }: Account, code: string): void {
  const known = lookupCodes()
  known[account_id] ??= { code, since: now() }
  localStorage.lookupCodes = JSON.stringify(known)
}

/** Start a guest's session. Erase the previous account's cache, unless this device remembers its lookup code. */
async function switchAccount(guest: Account): Promise<void> {
  const previousId = account.value?.account_id
  if (previousId && previousId !== guest.account_id && !lookupCodes()[previousId]) await eraseCopies(previousId)
  await startSession(guest)
}
