import { expect, test } from 'vitest'
import { effectScope } from 'vue'
import { api } from '../src/api/client'
import { combinePaging } from '../src/api/paging'
import { useListQuery } from '../src/api/listQuery'
import { useCustomQuery } from '../src/api/query'
import Sessions from '../src/phone/me/Sessions.vue'
import { openAs } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

test('a combined list reports that its second part failed', async () => {
  fakeServer(({ path }) => (path.startsWith('/votes') ? json({ items: [] }) : refusal(403, 'forbidden')))
  const list = effectScope().run(() => combinePaging([useListQuery('/votes'), useListQuery('/topics')]))!
  await list.refresh()
  expect(list.error.value).toMatchObject({ code: 'forbidden' })
})

test('a late refusal does not remove a newer answer', async () => {
  fakeServer(() => refusal(404, 'not_found'))
  const notFound = await api.get('/me').catch(error => error)
  let refuse = (_error: unknown) => {}
  const responses = ['first', new Promise<string>((_, reject) => (refuse = reject)), 'newer']
  const query = effectScope().run(() => useCustomQuery(() => '/late', { ask: async () => responses.shift() }))!
  const slowRequest = query.refresh()
  await query.refresh()
  refuse(notFound)
  await slowRequest
  expect([query.data.value, query.error.value]).toEqual(['newer', null])
})

test('failing to sign a lost phone out shows an error', async () => {
  const items = [{ session_id: 's1', device: 'Android', used_at: '2026-01-01T00:00:00Z' }]
  const answers = { '/me/sessions': { items }, '/me/sessions/s1': refusal(404, 'not_found') }
  const { page } = openAs('committee', Sessions, {}, answers)
  ;(await waitUntil(() => page.querySelector('button'))).click()
  await waitFor(() => expect(page.querySelector('[role=alert]')?.textContent).toBeTruthy())
})
