import { shallowRef, watch } from 'vue'
import type { CaseReceipt, Purpose, ReportCase } from '../../api/types'
import { findCategoryServing } from '../../district/categories'
import { placeLabel } from '../../district/placeLabel'
import type { Form } from '../../forms/form'
import { upload } from '../../outbox/delivery'
import { toRequestFields, emptyPlace } from '../../place/place'
import { navigateWithPrefill } from '../../place/prefill'
import { account, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'

/** A matter is whatever one visitor or caller brings to the service counter. Not every matter becomes a case. */
export const emptyMatter = () => ({
  channel: (hasRole('clerk') ? 'counter' : 'hotline') as ReportCase['channel'],
  household: null as string | null,
  person: null as string | null,
  kind: 'report',
  text: '',
  /** It was dealt with on the spot. */
  settled: false,
  answer: '',
  /** Add the answer to the district's collection of answers. */
  shared: false,
  danger: false,
  complaint: false,
  accused: null as ReportCase['accused_role'],
  confidential: false,
  anonymous: false,
  place: emptyPlace(),
  /** At most one code is used; the picker needs a list. */
  category: [] as string[],
  incident: null as string | null,
  needsHelp: undefined as boolean | undefined,
})
export type Matter = ReturnType<typeof emptyMatter>

/** The person, household or building with which a page of the register opens the service counter. */
export interface Visitor {
  household?: string
  person?: string
  building?: string
}

/** What is printed on the visitor's receipt. */
export interface MatterReceipt {
  case?: CaseReceipt | undefined
  at: string
  kind: string
  text: string
  answer: string
  where: string
  isSecret: boolean
}

/** The purposes that give some kinds of matter their category. Without one, the dispatch centre assigns it. */
const PURPOSE_BY_KIND: Record<string, Purpose> = { question: 'general_enquiry', complaint: 'household_service' }
const HELP_IN_DAYS = 3
/** The kinds of matter that require a registered household. */
export const HOUSEHOLD_KINDS = ['errand', 'help']

function chooseCategory({ kind, category }: Matter): string | null {
  if (kind === 'report') return category[0] ?? null
  const purpose = PURPOSE_BY_KIND[kind]
  return purpose ? findCategoryServing(purpose) : null
}

/** Settled matters go into the household's diary. Without a household, only questions can be settled. */
export const canSettle = ({ kind, household }: Matter): boolean => kind === 'question' || !!household
export const isSettled = (matter: Matter): boolean => matter.settled && canSettle(matter)
export const createsCase = (matter: Matter): boolean => !isSettled(matter) && !HOUSEHOLD_KINDS.includes(matter.kind)

/**
 * Record a matter as a case, volunteer task, diary entry or answered question; an errand opens its own form.
 * Visits to the counter are also counted.
 */
export async function submitMatter(
  form: Form<Matter, 'evidence'>,
  grid: string | null,
  getCallerId: () => Promise<string | null>,
): Promise<MatterReceipt> {
  const matter = form.values
  const at = form.submittedAt()
  const { household, person, kind } = matter
  const text = matter.text.trim()
  const settled = isSettled(matter)
  const answer = settled && kind === 'question' ? matter.answer.trim() : ''
  const receipt: MatterReceipt = { at, kind, text, answer, where: '', isSecret: false }
  if (createsCase(matter)) {
    const body = buildReport(matter, grid, matter.anonymous ? null : await getCallerId(), at)
    const evidence = await Promise.all(form.files.evidence.map(file => upload(file, file.bytes)))
    receipt.case = await form.post('/cases', { ...body, ...(evidence.length > 0 && { evidence }) })
    receipt.where = [grid && placeLabel(grid), body.address].filter(Boolean).join(' ')
    receipt.isSecret = !!body.confidential
  } else if (kind === 'help' && !settled)
    await form.post('/volunteers/tasks', { place: household, about: text, on: localDay(HELP_IN_DAYS) })
  if (settled && household) await form.post('/diary', { household, person_id: person, heard: text })
  if (answer) {
    const place = { ...(grid && { grid }), ...(matter.place.address && { address: matter.place.address }) }
    const body = { text, answer, shared: matter.shared, caller: await getCallerId(), ...place }
    receipt.case = (await form.post('/questions', body)).case
  }
  // The server also makes a case confidential if its text asks for that.
  receipt.isSecret ||= !!receipt.case?.confidential
  if (matter.channel === 'counter') await form.post('/window/contacts', { settled })
  if (kind === 'errand' && !settled) navigateWithPrefill('/errands/new', { household, person, about: text })
  return receipt
}

function buildReport(matter: Matter, grid: string | null, caller: string | null, at: string): ReportCase {
  return {
    ...(matter.kind === 'report' && matter.incident && { incident: matter.incident }),
    ...(matter.needsHelp && { needs_help: true }),
    // Without a grid, `elsewhere` stops the server from assuming the home of whoever takes the call.
    ...(grid ? { grid } : { elsewhere: true }),
    ...toRequestFields(matter.place),
    // Without a caller the report would be the clerk's own.
    ...(caller ? { caller } : { anonymous: true }),
    channel: matter.channel,
    text: matter.text.trim(),
    category: chooseCategory(matter),
    occurred_at: at,
    ...(matter.complaint && { complaint: true, accused_role: matter.accused ?? null }),
    ...((matter.confidential || matter.anonymous) && { confidential: true }),
    ...(matter.danger && { danger: true }),
  }
}

/** Shared between pages, so that the receipt can still be printed after opening its case. */
export const lastReceipt = shallowRef<MatterReceipt | null>(null)

// The case number survives a reload; the text and place are never stored. The write is synchronous because
// lazily loading the receipt component reloads the page after an upgrade.
watch(
  lastReceipt,
  receipt => {
    if (!receipt?.case) return sessionStorage.removeItem('receipt')
    const { at, kind, isSecret } = receipt
    const kept: MatterReceipt = { case: receipt.case, at, kind, isSecret, text: '', answer: '', where: '' }
    sessionStorage.receipt = JSON.stringify({ by: account.value?.account_id, kept })
  },
  { flush: 'sync' },
)
watch(
  () => account.value?.account_id,
  accountId => {
    const { by, kept = null } = JSON.parse(sessionStorage.receipt ?? '{}')
    lastReceipt.value = by === accountId ? kept : null
    if (by !== accountId) sessionStorage.removeItem('receipt')
  },
  { immediate: true },
)
