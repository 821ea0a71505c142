import { shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import type { CaseReceipt, ReportCase } from '../../api/types'
import { uuid } from '../../lib/uuid'
import { fieldsOf, nowhere, placeOf } from '../../place/place'
import { navigateWithPrefill } from '../../place/prefill'
import { account, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { now } from '../../time/clock'
import { nameOf } from '../../words/words'

export const blank = () => ({
  channel: (hasRole('clerk') ? 'counter' : 'hotline') as ReportCase['channel'],
  household: null as string | null,
  person: null as string | null,
  kind: 'report',
  text: '',
  settled: false,
  answer: '',
  shared: false,
  danger: false,
  complaint: false,
  accused: null as ReportCase['accused_role'],
  confidential: false,
  anonymous: false,
  place: nowhere(),
  category: [] as string[],
})
export type Matter = ReturnType<typeof blank>

/** Who has come or called. `idOf` finds or notes them under a key; null if they leave no number. */
export interface Somebody {
  typed: object
  idOf: (key: string) => Promise<string | null>
}

/** A matter that was taken, as its receipt tells of it. */
export interface Taken {
  case?: CaseReceipt | undefined
  at: string
  kind: string
  text: string
  answer: string
  where: string
  isSecret: boolean
}

/** Without a category, the centre finds one. */
const CATEGORIES: Record<string, string> = { question: '0706', complaint: '1106' }
/** These are kept with a household. */
export const FOR_HOUSEHOLDS = ['errand', 'help']

/** Whoever is not in the register has no diary, so only their questions can be settled on the spot. */
export const canSettle = ({ kind, household }: Matter): boolean => kind === 'question' || !!household
export const isSettled = (matter: Matter): boolean => matter.settled && canSettle(matter)
export const makesCase = (matter: Matter): boolean => !isSettled(matter) && !FOR_HOUSEHOLDS.includes(matter.kind)

/** What was sent without an answer: it is sent again as it was, so that it is carried out once. */
let pending: { content: string; key: string; note: string; question: string; count: string; at: string } | null = null
export const forgetPending = (): void => void (pending = null)

/** Pass a matter on to where it belongs, and count it if it came to the window. */
export async function takeMatter(matter: Matter, who: Somebody, grid: string | null): Promise<Taken> {
  const content = JSON.stringify([matter, who.typed])
  if (pending?.content !== content) {
    const at = new Date(now()).toISOString()
    pending = { content, key: uuid(), note: uuid(), question: uuid(), count: uuid(), at }
  }
  const { key, note, question, count, at } = pending
  const { household, person, kind } = matter
  const [text, settled] = [matter.text.trim(), isSettled(matter)]
  const answer = settled && kind === 'question' ? matter.answer.trim() : ''
  const taken: Taken = { at, kind, text, answer, where: '', isSecret: false }
  if (makesCase(matter)) {
    const body = reportOf(matter, grid!, matter.anonymous ? null : await who.idOf(note), at)
    taken.case = await api.post('/cases', body, { key })
    taken.where = [nameOf(placeOf(grid)), body.address].filter(Boolean).join(' ')
    taken.isSecret = !!body.confidential
  } else if (kind === 'help' && !settled)
    await api.post('/volunteers/tasks', { place: household, about: text, on: localDay(3) }, { key })
  if (settled && household) await api.post('/diary', { household, person_id: person, heard: text }, { key })
  if (answer) {
    const place = { ...(grid && { grid }), ...(matter.place.address && { address: matter.place.address }) }
    const body = { text, answer, shared: matter.shared, caller: await who.idOf(note), ...place }
    taken.case = (await api.post('/questions', body, { key: question })).case
  }
  // The caller's words may have asked for it.
  taken.isSecret ||= !!taken.case?.confidential
  if (matter.channel === 'counter') await api.post('/window/contacts', { settled }, { key: count })
  pending = null
  if (kind === 'errand' && !settled) navigateWithPrefill('/errands/new', { household, person, about: text })
  return taken
}

function reportOf(matter: Matter, grid: string, caller: string | null, at: string): ReportCase {
  return {
    grid,
    ...fieldsOf(matter.place),
    // Without a caller the report would be the clerk's own.
    ...(caller ? { caller } : { anonymous: true }),
    channel: matter.channel,
    text: matter.text.trim(),
    category: (matter.kind === 'report' ? matter.category[0] : CATEGORIES[matter.kind]) ?? null,
    occurred_at: at,
    ...(matter.complaint && { complaint: true, accused_role: matter.accused ?? null }),
    ...((matter.confidential || matter.anonymous) && { confidential: true }),
    ...(matter.danger && { danger: true }),
  }
}

/** The last matter, whose receipt can be printed after a look at its case. */
export const lastTaken = shallowRef<Taken | null>(null)

// Its number outlasts a reload of the tab; its words and its place are never stored. Written at once, since loading
// the receipt's code is what reloads a page after an upgrade.
watch(
  lastTaken,
  taken => {
    if (!taken?.case) return sessionStorage.removeItem('receipt')
    const { at, kind, isSecret } = taken
    const kept: Taken = { case: taken.case, at, kind, isSecret, text: '', answer: '', where: '' }
    sessionStorage.receipt = JSON.stringify({ by: account.value?.account_id, kept })
  },
  { flush: 'sync' },
)
watch(
  () => account.value?.account_id,
  present => {
    const { by, kept = null } = JSON.parse(sessionStorage.receipt ?? '{}')
    lastTaken.value = by === present ? kept : null
    if (by !== present) sessionStorage.removeItem('receipt')
  },
  { immediate: true },
)
