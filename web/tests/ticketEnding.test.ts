import { expect, test, vi } from 'vitest'
import { h } from 'vue'
import type { CaseView } from '../src/api/types'
import StatusSummary from '../src/case/StatusSummary.vue'
import { enter, within } from './controls'
import { mount } from './pages'
import { fakeServer, json, offline, refusal } from './server'
import { waitUntil } from './waiting'

vi.mock('../src/session/session', async original => ({
  ...(await original()),
  hasRole: (role: string) => role === 'hotline',
}))
// It reads from the server, whose requests these tests count.
vi.mock('../src/case/tickets/reply/TicketReply.vue', () => ({ __esModule: true, default: () => null }))

/** Show a ticket's case, choose a way to end it and type the words. */
async function fill(id: string, way: string, text: string) {
  const view = { case_id: id, state: 'reported', city_ticket: { number: 'DH1' }, actions: [{ step: 'withdraw' }] }
  const page = document.createElement('div')
  mount(page, () => h(StatusSummary, { view: view as CaseView, lines: [] }))
  const form = within(page)
  await form.press(way)
  await enter(await form.find('textarea'), text)
  return form
}

test('a ticket is returned once, whichever answer is lost', async () => {
  const server = fakeServer(() => (server.received.length % 2 ? offline() : json({})))
  const { says, submit } = await fill('a', '退回市平台', '属郊区管辖')
  for (const sent of [1, 3]) {
    await submit()
    await waitUntil(() => server.received.length === sent)
    await says('再按一次')
  }
  await submit()
  await says('可以由热线')
  const [words, wordsAgain, withdrawal, withdrawalAgain, ...others] = server.received
  expect(words).toMatchObject({ path: '/cases/a/additions', body: { text: '退回市平台：属郊区管辖' } })
  expect(withdrawal!.path).toBe('/cases/a/withdrawal')
  expect([wordsAgain, withdrawalAgain, others]).toEqual([words, withdrawal, []])
})

test('an answer that comes too late says that the case goes on', async () => {
  fakeServer(({ path }) => (path.endsWith('withdrawal') ? refusal(409, 'others_follow') : json({})))
  const { says, submit } = await fill('b', '直接答复', '周六上午可以办')
  await submit()
  await says('仍在办理')
})

test('no ticket is ended without words', async () => {
  const server = fakeServer(() => json({}))
  const { says, submit } = await fill('c', '撤回', ' ')
  await submit()
  await says('请填写')
  expect(server.received).toEqual([])
})
