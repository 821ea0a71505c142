import { shallowRef, watch } from 'vue'
import { afterPageLoads, refreshAll } from '../api/answers'
import { callAs, callerId, endReason, Problem, signedOut, isFinal } from '../api/call'
import { api } from '../api/client'
import { eraseExpiredCopies } from '../api/copies'
import { follow } from '../api/live'
import { url } from '../api/routes'
import type { Account, CategoryView, PlaceView } from '../api/types'
import { openOutbox } from '../outbox/outbox'
import { navigate, hasDesk, path } from '../router/router'
import { loadLocal, saveLocal } from '../storage/store'
import { now } from '../time/clock'
import { words } from '../words/words'
import { deviceName } from './device'
import { eraseAll, eraseCopies, eraseDrafts, eraseLookupCodes, hasDrafts } from './erasure'

export const account = shallowRef<Account | null>(null)
/** Somebody is signing in again; what they have kept stays. */
export const renewing = shallowRef(false)
/** Who has to set up a second factor before signing in. */
export const pendingSignIn = shallowRef<{ login: string; password: string } | null>(null)
export const categories = shallowRef<CategoryView[]>([])
export const places = shallowRef<PlaceView[]>([])

/** While the system starts. */
export const TRIED_AGAIN_AFTER_MS = 3000

/** Return whether the account has a role. It only chooses what is offered: the system decides what is allowed. */
export const hasRole = (role: string): boolean => account.value?.roles.includes(role) ?? false

/** Find out who is using this. What the device remembers is enough: a session that has ended shows at the first answer. */
export async function restoreSession(): Promise<void> {
  const remembered = await loadLocal<Account>('account')
  if (remembered) await startSession(remembered)
  else
    await api.get('/me').then(
      me => startSession(me.account),
      error => isAnswered(error) || setTimeout(recallAgain, TRIED_AGAIN_AFTER_MS),
    )
}

/** Nobody is signed in, or the system does not say who. */
const isAnswered = (error: unknown): boolean => isFinal(error) || (error instanceof Problem && error.status === 401)

const recallAgain = (): void => void (account.value || restoreSession())

export async function signIn(login: string, password: string, code = ''): Promise<void> {
  try {
    await startSession(
      (await api.post('/sessions', { login, password, device: deviceName(), ...(code && { code }) })).account,
    )
  } catch (error) {
    if (!(error instanceof Problem && error.code === 'second_factor_needed')) throw error
    pendingSignIn.value = { login, password }
    navigate('/second-factor')
  }
}

export interface SentCode {
  request_id: string
  code: string
}

/** Sign a resident in; `who` is needed where several people share the phone, and the end of an identity number to vote. */
export async function signInByCode(sent: SentCode, who?: string, idNumberEnd?: string): Promise<void> {
  const body = { ...sent, person_id: who || null, id_number_end: idNumberEnd || null, device: deviceName() }
  await startSession((await api.post('/sessions/residents', body)).account)
}

let hasLeft = false

/** Store whom the next page starts with, if anybody. Late answers to this page no longer replace it. */
export function leaveAccount(next?: Account): Promise<void> {
  hasLeft = true
  return saveLocal('account', next)
}

/** End the session and discard drafts, asking first if there are any. Throws: Unreachable. */
export async function signOut({ ask = true } = {}): Promise<void> {
  if (ask && (await hasDrafts(callerId())) && !confirm(words.discardDrafts)) return
  await api.delete('/sessions/current').catch(error => {
    if (!(error instanceof Problem && error.status === 401)) throw error
  })
  await leaveAccount()
  await eraseDrafts(callerId())
  await eraseLookupCodes()
  // WeChat would sign them in again at once.
  sessionStorage.wechat = '{}'
  await eraseCopies(callerId())
  location.assign('/')
}

/** What the sign-in page says after the system has ended a session. */
export interface SignOutNotice {
  reason: NonNullable<typeof endReason.value>
  /** How many unsent entries were deleted. */
  lost: number
}

// A session may have expired before its account was closed, and then nobody says so. The open page keeps what it shows.
watch(signedOut, hasEnded => hasEnded && !endReason.value && void eraseCopies(callerId()))

const gridsOf = ({ grid, further_grids: further = [] }: Account): (string | null)[] => [grid, ...further]

// After a transfer, the diary and the residents of the former grid do not stay on the device.
watch(account, (present, former) => {
  if (!present || !former || present.account_id !== former.account_id) return
  const keepsAll =
    present.community === former.community && gridsOf(former).every(grid => gridsOf(present).includes(grid))
  if (!keepsAll) void eraseCopies(present.account_id).then(refreshAll)
})

watch(endReason, async reason => {
  if (!reason) return
  const owner = callerId()
  account.value = null
  await eraseCopies(owner)
  const farewell: SignOutNotice = { reason, lost: reason === 'closed' ? await eraseAll(owner) : 0 }
  await leaveAccount()
  sessionStorage.farewell = JSON.stringify(farewell)
  if (reason === 'closed') localStorage.removeItem('login')
  // The answer has the browser clear its cache of photos.
  await api.delete('/sessions/current', { timeoutS: 5 }).catch(() => {})
  // A new page also drops what is in memory.
  location.replace('/')
})

/** They report and check where something is wrong, on whatever screen. */
const WITHOUT_DESK = ['resident', 'grid_worker']

export async function startSession(who: Account): Promise<void> {
  callAs(who.account_id)
  await restoreReferenceData()
  account.value = who
  hasDesk.value = !who.roles.some(role => WITHOUT_DESK.includes(role))
  // Whoever only runs the system has nothing to report.
  if (who.roles.join() === 'operator' && ['/', '/signed-in'].includes(path.value)) navigate('/desk')
  renewing.value = false
  sessionStorage.removeItem('farewell')
  refreshAll()
  await saveLocal('account', who)
  void openOutbox(who.account_id)
  void refreshReferenceData()
  void afterPageLoads().then(eraseExpiredCopies)
  if (!who.by_window_code && who.guest !== 'lookup_code') follow(refreshAccount)
  // Asked once there is something to lose; Chrome decides by itself, Firefox asks the person.
  void navigator.storage?.persist?.()
}

/** A move changes the community of an account while its page is open. */
async function refreshAccount(): Promise<void> {
  const me = await api.get('/me').catch(() => null)
  if (!me || !account.value || JSON.stringify(me.account) === JSON.stringify(account.value)) return
  account.value = me.account
  if (!hasLeft) await saveLocal('account', me.account)
}

/** Whether a category or a place is still offered. Ended ones name what was there. */
export const isOffered = ({ valid_to }: { valid_to?: string | null }): boolean =>
  !valid_to || Date.parse(`${valid_to}T00:00+08:00`) > now()

const REMEMBERED_MS = 3_600_000

/** Ask again for what is remembered for an hour: something that was chosen from it has been refused. */
export const reloadReferenceData = (): Promise<void> => saveLocal('learntAt', undefined).then(refreshReferenceData)

async function restoreReferenceData(): Promise<void> {
  categories.value = (await loadLocal('categories')) ?? []
  places.value = (await loadLocal('places')) ?? []
}

/** Learn anew what changes a few times a year: the roles of the account, the names of categories and places. */
export async function refreshReferenceData(): Promise<void> {
  if (!account.value) await restoreReferenceData()
  const age = Date.now() - ((await loadLocal<number>('learntAt')) ?? 0)
  if (places.value.length && age >= 0 && age < REMEMBERED_MS) return
  try {
    const [me, kinds, ...units] = await Promise.all([
      account.value && api.get('/me'),
      api.get('/reference/categories'),
      ...(['building', 'grid'] as const).map(tier => api.get(url('/reference/places', { tier, ended: true }))),
    ])
    if (me) account.value = me.account
    categories.value = kinds.items
    places.value = units.flatMap(({ items }) => items)
    const learnt = {
      ...(me && !hasLeft && { account: me.account }),
      categories: kinds.items,
      places: places.value,
      learntAt: Date.now(),
    }
    await Promise.all(Object.entries(learnt).map(([name, value]) => saveLocal(name, value)))
  } catch {
    // What was learnt before will do.
  }
}
