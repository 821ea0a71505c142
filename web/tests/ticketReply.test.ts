import { expect, test } from 'vitest'
import { h } from 'vue'
import { refreshAll } from '../src/api/query'
import type { CaseView, ReplyDraft } from '../src/api/types'
import RepliesTogether from '../src/case/tickets/reply/RepliesTogether.vue'
import TicketReply from '../src/case/tickets/reply/TicketReply.vue'
import { typeInto, within } from './controls'
import { mount, openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

const aDraft = (case_id: string, changes: Partial<ReplyDraft> = {}): ReplyDraft => ({
  ...{ ticket: case_id, case_id, state: 'closed', has_outcome: true, confidential: false, round: 1 },
  ...{ basis: 'b1', follows: 0, text: '已更换灯泡。', warnings: [], current: null, earlier: [], ...changes },
})

test('an edit is kept when the result changes, and the new result is shown beside it', async () => {
  let draft = aDraft('a')
  fakeServer(() => json({ items: [draft] }))
  const page = document.createElement('div')
  mount(page, () => h(TicketReply, { view: { case_id: 'a' } as CaseView }))
  const box = await waitUntil(() => page.querySelector('textarea'))
  await typeInto(box, '灯泡换好了。')
  draft = aDraft('a', { basis: 'b2', text: '换的是镇流器。' })
  refreshAll()
  await waitFor(() => expect(page.textContent).toContain('换的是镇流器。'))
  expect(box.value).toBe('灯泡换好了。')
  ;(await within(page).button('改用这一份')).click()
  await waitFor(() => expect(box.value).toBe('换的是镇流器。'))
})

test('only ticked replies without a warning are confirmed together', async () => {
  const items = [
    aDraft('fit'),
    aDraft('unticked'),
    aDraft('empty', { warnings: [{ kind: 'no_finding' }] }),
    aDraft('telltale', { confidential: true, text: '已到举报人家中查看。' }),
  ]
  const server = fakeServer(() => json({ items, confirmed: ['fit'] }))
  const page = document.createElement('div')
  mount(page, () => h(RepliesTogether))
  await within(page).button('确认这2件')
  const tick = page.querySelectorAll('input')[1]!
  tick.checked = false
  tick.dispatchEvent(new Event('change'))
  ;(await within(page).button('确认这1件')).click()
  await waitFor(() =>
    expect(server.received.slice(-1)[0]!.body).toMatchObject({ items: [{ case_id: 'fit', basis: 'b1' }] }),
  )
})

test('a name that is typed into a reply is pointed out before the reply is confirmed', async () => {
  const replies = { confirmed: ['n'], warnings: { n: [{ kind: 'name', words: ['李女士'] }] } }
  const answers = { '/city-tickets/replies?case_id=n': { items: [aDraft('n')] }, '/city-tickets/replies': replies }
  const { page, fill, press, posts } = openAs('hotline', TicketReply, { view: { case_id: 'n' } }, answers)
  const items = [{ text: '李女士表示满意。' }]
  await fill('给市平台的答复', items[0]!.text)
  await press('确认答复')
  await waitFor(() => expect(page.querySelector('[role=alert]')?.textContent).toContain('李女士'))
  await posts(['/city-tickets/replies', { items, dry_run: true }])
  await press('仍然确认')
  await posts(['/city-tickets/replies', { dry_run: true }], ['/city-tickets/replies', { items }])
})

test('a confirmed reply is corrected, and the earlier ones stay readable', async () => {
  const reply = (sequence: number, text: string) => ({ sequence, text, round: 1, at: '2026-03-02T01:00:00Z' })
  const draft = { ...aDraft('k'), follows: 2, current: reply(2, '已修复。'), earlier: [reply(1, '正在修。')] }
  const answers = { '/city-tickets/replies?case_id=k': { items: [draft] } }
  const { says, press, field } = openAs('hotline', TicketReply, { view: { case_id: 'k' } }, answers)
  await says('以前的答复（1）')
  await press('更正答复')
  await field('给市平台的答复')
})
