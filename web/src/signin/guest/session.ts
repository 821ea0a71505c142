import { callerId } from '../../api/call'
import { api } from '../../api/client'
import type { Account } from '../../api/types'
import { deviceName } from '../../session/device'
import { eraseCopies, lookupCodes } from '../../session/erasure'
import { account, startSession, leaveAccount, renewing, type SentCode } from '../../session/session'
import { allEntries, updateEntry } from '../../storage/store'
import { now } from '../../time/clock'

/** Begin as a guest who leaves no phone number. */
export async function enterAsGuest(): Promise<void> {
  const opened = await api.post('/sessions/guests', { device: deviceName() })
  remember(opened.account, opened.lookup_code)
  await startSession(opened.account)
}

let hasRenewed = false

/** Renew an ended session without being asked, but only once: a browser that keeps no cookie would never stop. */
export function renewOnce(): void {
  if (!hasRenewed) renewing.value = hasRenewed = true
}

/** Replace a guest whom the system has lost with a new one, who sends the reports that still wait. */
export async function beginAnew(): Promise<void> {
  const lost = callerId()
  const opened = await api.post('/sessions/guests', { device: deviceName() })
  const own = (await allEntries()).filter(({ owner }) => owner === lost)
  const reports = own.filter(({ kind, state }) => kind === 'report' && state !== 'arrived').map(({ key }) => key)
  for (const { key } of own.filter(each => reports.includes(each.after ?? each.key)))
    await updateEntry(key, ({ attachments }) => ({
      owner: opened.account.account_id,
      attachments: attachments.map(each => ({ ...each, mediaId: null })),
      sent: null,
    }))
  await eraseCopies(lost)
  localStorage.lookupCodes = JSON.stringify({ ...lookupCodes(), [lost]: undefined })
  remember(opened.account, opened.lookup_code)
  await leaveAccount(opened.account)
  location.assign('/records')
}

export async function enterByLookupCode(code: string): Promise<void> {
  const opened = await api.post('/sessions/lookup', { lookup_code: code, device: deviceName() })
  remember(opened.account, asIssued(code))
  await changeTo(opened.account)
}

/** Open what a number has reported as a guest, even if it is on the register by now. */
export async function enterByPhone(sent: SentCode): Promise<void> {
  const opened = await api.post('/sessions/residents', { ...sent, as_guest: true, device: deviceName() })
  await changeTo(opened.account)
}

/** Return a code that the system has accepted as it was issued, whatever gaps and look-alikes were typed. */
const asIssued = (typed: string): string =>
  typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1')
    .replace(/(.{4})(?=.)/g, '$1-')

function remember({ account_id }: Account, code: string): void {
  const known = lookupCodes()
  known[account_id] ??= { code, since: now() }
  localStorage.lookupCodes = JSON.stringify(known)
}

/** Copies stay only under a remembered code, with which they are deleted later. */
async function changeTo(guest: Account): Promise<void> {
  const former = account.value?.account_id
  if (former && former !== guest.account_id && !lookupCodes()[former]) await eraseCopies(former)
  await startSession(guest)
}
