/**
 * Requests that must not compile. `npm run types` fails if one of the marked lines is accepted, and the unmarked line
 * before each group shows that the mistake is the only reason. Nothing here runs.
 */
import { api } from '../src/api/client'
import { useListQuery } from '../src/api/listQuery'
import { useQuery } from '../src/api/query'
import { url } from '../src/api/routes'
import { useStepDialog } from '../src/desk/organisation/stepDialog'
import { enqueue } from '../src/outbox/outbox'

const notes = url('/cases/{case_id}/notes', { case_id: 'id' })

export async function paths(computed: string) {
  await api.get('/me')
  // @ts-expect-error There is no such path.
  await api.get('/mee')
  // @ts-expect-error A string of unknown content is no path.
  await api.get(computed)
  // @ts-expect-error The path does not have this method.
  await api.delete('/me')
  // @ts-expect-error Its parameter is not filled in.
  await api.get('/cases/{case_id}')
  // @ts-expect-error There is no such path.
  url('/cases/{case_id}/note', { case_id: 'id' })
  // @ts-expect-error The parameter has another name.
  url('/cases/{case_id}/notes', { id: 'id' })
  // @ts-expect-error There is no such path.
  useQuery(() => '/mee')
  // @ts-expect-error It is not a list.
  useListQuery('/me')
}

export async function queries() {
  await api.get(url('/homes', { place: 'c01' }))
  url('/cases', { order: 'due' })
  // @ts-expect-error `place` is required.
  await api.get('/homes')
  // @ts-expect-error There is no such parameter.
  url('/cases', { sort: 'due' })
  // @ts-expect-error There is no such order.
  url('/cases', { order: 'soonest' })
}

export async function bodies() {
  await api.post(notes, { text: 'a note' })
  // @ts-expect-error `text` is missing.
  await api.post(notes, {})
  // @ts-expect-error There is no such field.
  await api.post(notes, { text: 'a note', colour: 'red' })
  // @ts-expect-error The body is missing.
  await api.post(notes)
  // @ts-expect-error The client makes the idempotency key.
  await api.post(notes, { text: 'a note' }, { key: 'key' })

  await enqueue({ kind: 'report', path: '/cases', title: '', body: { channel: 'app' } })
  // @ts-expect-error `channel` is missing.
  await enqueue({ kind: 'report', path: '/cases', title: '', body: {} })

  const { openStep } = useStepDialog()
  openStep({ title: '', path: notes, fields: [{ name: 'text', label: '' }] })
  // @ts-expect-error No field gives `text`.
  openStep({ title: '', path: notes, fields: [{ name: 'to', label: '' }] })
}

export async function answers() {
  const me = await api.get('/me')
  // @ts-expect-error The answer has no such field.
  return [me.account.roles, me.account.role]
}
