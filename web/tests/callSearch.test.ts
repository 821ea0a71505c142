import { afterEach, expect, test, vi } from 'vitest'
import { clearCaller } from '../src/desk/calls/caller'
import Receipt from '../src/desk/window/Receipt.vue'
import Window from '../src/desk/window/Window.vue'
import { enter, typeInto } from './controls'
import { openAs } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))
vi.mock('../src/print/PrintOut.vue', () => import('../src/desk/Frame.vue'))
const OFFICES = { centre: { name: { zh: '段南沟' }, number: '0000-0000102' }, grids: [] }

afterEach(clearCaller)

test('a receipt says which window to ask', async () => {
  const receipt = { at: '2026-03-02T01:00:00Z', kind: 'report' }
  await openAs('committee', Receipt, { receipt }, { '/offices/c02': OFFICES }).says('段南沟 0000-0000102')
})

test('the window looks a mobile number up at its last digit', async () => {
  const { page, bodies } = openAs('committee', Window)
  for (const phone of ['1390000000', '13900000001'])
    await typeInto(page.querySelector<HTMLInputElement>('#phone')!, phone)
  await waitFor(() => expect(bodies()).toEqual([{ phone: '13900000001' }]))
})

test('the window forgets a caller whose number is deleted before its field is left', async () => {
  const { page, says } = openAs('committee', Window)
  fakeServer(() => json({ items: [] }))
  const field = page.querySelector<HTMLInputElement>('#phone')!
  await typeInto(field, '13900000002')
  await says('这里不含在窗口')
  await typeInto(field, '')
  await waitFor(() => expect(page.textContent).not.toContain('这里不含在窗口'))
})

test('the late refusal of a number is not shown for the corrected one', async () => {
  const { page, says } = openAs('committee', Window)
  let refuse: (response: Response) => void
  const late = new Promise<Response>(resolve => (refuse = resolve))
  const server = fakeServer(({ body }) => (JSON.stringify(body) === '{"phone":"139"}' ? late : json({ items: [] })))
  const field = page.querySelector<HTMLInputElement>('#phone')!
  await typeInto(field, '139')
  await enter(field, '139')
  await waitUntil(() => JSON.stringify(server.received).includes('"139"'))
  await typeInto(field, '13900000003')
  refuse!(refusal(422, 'invalid'))
  await says('这里不含在窗口')
  expect(page.querySelector('form > .fault')).toBeNull()
})

test.each(['139 0000 0004', '139-0000-0004'])(
  'the window looks up a mobile number that is typed as %s',
  async phone => {
    const { page, bodies } = openAs('committee', Window)
    await typeInto(page.querySelector<HTMLInputElement>('#phone')!, phone)
    await waitFor(() => expect(bodies()).toEqual([{ phone }]))
  },
)

test('the window shows an earlier question of the caller instead of saying that nothing was found', async () => {
  const { page, says } = openAs('committee', Window)
  const question = { question_id: 'q', at: '2026-03-02T01:00:00Z', text: '几点开门', answer: '八点' }
  fakeServer(({ path }) => json({ items: path === '/questions/search' ? [question] : [] }))
  await typeInto(page.querySelector<HTMLInputElement>('#phone')!, '13903539876')
  await says('几点开门')
  await waitFor(() => expect(page.textContent).not.toContain('没有查到案件'))
})
