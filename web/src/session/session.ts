import { shallowRef, watch } from 'vue'
import { callAs, callerId, endReason, isLocked, Problem, signedOut, isFinalRefusal } from '../api/call'
import { api } from '../api/client'
import { refreshAll } from '../api/query'
import { url } from '../api/routes'
import type { Account, CategoryView, PlaceView } from '../api/types'
import { openOutbox } from '../outbox/outbox'
import { navigate, hasDesk, path } from '../router/router'
import { loadLocal, saveLocal } from '../storage/store'
import { startOfDay } from '../time/calendar'
import { HOUR_MS, now } from '../time/clock'
import { words } from '../words/words'
import { deviceName, staffDevice } from './device'
import { eraseAll, eraseCopies, eraseDrafts, eraseLookupCodes, hasDrafts } from './erasure'
import { isLockDue } from './lockDeadline'

export const account = shallowRef<Account | null>(null)
/** True while the dialog for signing in again is open. */
export const renewing = shallowRef(false)
/** The credentials of a user who must set up a second factor before signing in. */
export const pendingSignIn = shallowRef<{ login: string; password: string } | null>(null)
export const categories = shallowRef<CategoryView[]>([])
export const places = shallowRef<PlaceView[]>([])

/** The retry interval while the server is starting. */
export const STARTUP_RETRY_MS = 3000

/** Return whether the account has a role. This only selects what is shown; the server enforces access. */
export const hasRole = (role: string): boolean => account.value?.roles.includes(role) ?? false
export const isStaff = (): boolean => !!account.value?.roles.some(role => role !== 'resident')

/** Restore the account from storage, or ask the server. An expired session shows at the first request. */
export async function restoreSession(): Promise<void> {
  const stored = await loadLocal<Account>('account')
  if (stored) await startSession(stored, { locked: isLockDue(stored.account_id) })
  else
    await api.get('/me').then(
      me => startSession(me.account),
      error => retryLater(error, retryRestore),
    )
}

const isDefiniteRefusal = (error: unknown): boolean =>
  isFinalRefusal(error) || (error instanceof Problem && error.status === 401)

const retryTimers = new WeakMap<object, ReturnType<typeof setTimeout>>()

/** Repeat a failed load soon, unless it was refused. Several failures of one load lead to one retry. */
export function retryLater(error: unknown, load: () => unknown): void {
  clearTimeout(retryTimers.get(load))
  if (!isDefiniteRefusal(error)) retryTimers.set(load, setTimeout(load, STARTUP_RETRY_MS))
}

function retryRestore(): void {
  if (!account.value) void restoreSession()
}

export async function signIn(login: string, password: string, code = ''): Promise<void> {
  try {
    await startSession(
      (await api.post('/sessions', { login, password, ...staffDevice(), ...(code && { code }) })).account,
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

/** Sign a resident in; `personId` is needed where several people share the phone, and `idNumberEnd` to vote. */
export async function signInByCode(sent: SentCode, personId?: string, idNumberEnd?: string): Promise<void> {
  const body = { ...sent, person_id: personId || null, id_number_end: idNumberEnd || null, device: deviceName() }
  await startSession((await api.post('/sessions/residents', body)).account)
}

let hasLeftAccount = false

/** Store the account, if any, for the next page load. Late responses to this page cannot overwrite it. */
export function leaveAccount(next?: Account): Promise<void> {
  hasLeftAccount = true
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

// Clear the cache on plain expiry too: the account may have been closed since.
watch(signedOut, hasEnded => hasEnded && !endReason.value && void eraseCopies(callerId()))

const assignedGrids = ({ grid, further_grids: further = [] }: Account): (string | null)[] => [grid, ...further]

// After a transfer, the diary and the residents of the former grid do not stay on the device.
watch(account, (present, former) => {
  if (!present || !former || present.account_id !== former.account_id) return
  const keepsAll =
    present.community === former.community && assignedGrids(former).every(grid => assignedGrids(present).includes(grid))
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

/** These roles get the phone's pages on any screen. */
const ROLES_WITHOUT_DESK = ['resident', 'grid_worker']

export async function startSession(who: Account, { locked = false } = {}): Promise<void> {
  callAs(who.account_id)
  await restoreReferenceData()
  account.value = who
  hasDesk.value = !who.roles.some(role => ROLES_WITHOUT_DESK.includes(role))
  // An operator has no use for the report form.
  if (who.roles.join() === 'operator' && ['/', '/signed-in'].includes(path.value)) navigate('/desk/start')
  renewing.value = false
  isLocked.value = locked
  sessionStorage.removeItem('farewell')
  refreshAll()
  await saveLocal('account', who)
  void openOutbox(who.account_id)
  void refreshReferenceData()
  if (!who.by_window_code && who.guest !== 'lookup_code')
    import('../api/live').then(live => live.startLiveUpdates(refreshAccount), console.warn)
  // Protects the outbox from eviction. Firefox prompts for it, so it waits until sign-in.
  void navigator.storage?.persist?.()
}

/** Reload the account, whose community can change while the page is open. */
async function refreshAccount(): Promise<void> {
  const me = await api.get('/me').catch(() => null)
  if (!me || !account.value || JSON.stringify(me.account) === JSON.stringify(account.value)) return
  account.value = me.account
  if (!hasLeftAccount) await saveLocal('account', me.account)
}

/** Return whether a category or place can still be chosen. Ended ones only label old records. */
export const isOffered = ({ valid_to }: { valid_to?: string | null }): boolean =>
  !valid_to || startOfDay(valid_to) > now()

/** Reload reference data, bypassing the cache, after the server has refused a value from it. */
export const reloadReferenceData = (): Promise<void> =>
  saveLocal('learntAt', undefined).then(() => refreshReferenceData())

async function restoreReferenceData(): Promise<void> {
  const stored = await Promise.all([loadLocal<CategoryView[]>('categories'), loadLocal<PlaceView[]>('places')])
  categories.value = stored[0] ?? []
  places.value = stored[1] ?? []
}

/** Load the account's roles, the categories and the places, unless the cache is fresh. */
export async function refreshReferenceData(maxAgeMs = HOUR_MS): Promise<void> {
  if (!account.value) await restoreReferenceData()
  const age = Date.now() - ((await loadLocal<number>('learntAt')) ?? 0)
  if (places.value.length && age >= 0 && age < maxAgeMs) return
  try {
    const [me, categoryPage, ...placePages] = await Promise.all([
      account.value && api.get('/me'),
      api.get('/reference/categories'),
      ...(['building', 'grid'] as const).map(tier => api.get(url('/reference/places', { tier, ended: true }))),
    ])
    if (me) account.value = me.account
    categories.value = categoryPage.items
    places.value = placePages.flatMap(({ items }) => items)
    const cached = {
      ...(me && !hasLeftAccount && { account: me.account }),
      categories: categoryPage.items,
      places: places.value,
      learntAt: Date.now(),
    }
    await Promise.all(Object.entries(cached).map(([name, value]) => saveLocal(name, value)))
  } catch (error) {
    // Cached data will do, if there is any.
    if (!places.value.length) retryLater(error, refreshReferenceData)
  }
}
