import { api } from '../../api/client'
import { localDay, now } from '../../api/time'
import type { CaseReceipt, Doorstep, ReportCase } from '../../api/types'
import { uuid } from '../../outbox/ids'
import { fieldsOf, nowhere } from '../../place/place'
import { goWith } from '../../shell/prefill'

export const blank = () => ({
  household: null as string | null,
  person: null as string | null,
  kind: 'question',
  text: '',
  settled: false,
  confidential: false,
  place: nowhere(),
})
type Matter = ReturnType<typeof blank>

/** Without a category, the centre finds one. */
const CATEGORIES: Record<string, string> = { question: '0706', complaint: '1106' }
/** What was sent without an answer: it is sent again as it was, so that it is carried out once. */
let pending: { content: string; key: string; count: string; at: string } | null = null

/** Pass a matter on to where it belongs, and count it. Return the receipt of its case, if it has become one. */
export async function takeMatter(matter: Matter, home: Doorstep): Promise<CaseReceipt | undefined> {
  const content = JSON.stringify(matter)
  if (pending?.content !== content) pending = { content, key: uuid(), count: uuid(), at: new Date(now()).toISOString() }
  const { household, person, kind, text, settled } = matter
  const { key, count, at } = pending
  let receipt: CaseReceipt | undefined
  if (settled) await api.post('/diary', { key, body: { household, person_id: person, heard: text } })
  else if (kind === 'help')
    await api.post('/volunteers/tasks', { key, body: { place: household, about: text, on: localDay(3) } })
  else if (kind !== 'errand') {
    const body: ReportCase = {
      grid: home.grid,
      ...fieldsOf(matter.place),
      caller: person,
      channel: 'counter',
      text,
      category: CATEGORIES[kind] ?? null,
      occurred_at: at,
      ...(matter.confidential && { confidential: true }),
    }
    receipt = await api.post('/cases', { key, body })
  }
  await api.post('/window/contacts', { key: count, body: { settled } })
  pending = null
  if (kind === 'errand' && !settled) goWith('/errands/new', { household, person, about: text })
  return receipt
}
