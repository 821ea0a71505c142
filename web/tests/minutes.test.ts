import { expect, test } from 'vitest'
import Meeting from '../src/desk/conference/Meeting.vue'
import Minutes from '../src/desk/conference/Minutes.vue'
import { click, fill, submit } from './controls'
import { mount } from './pages'
import { AT, openPane } from './panes'
import { fakeServer, json } from './server'
import { waitUntil } from './waiting'

test('minutes give a private case by its number only, and no reporter’s words', async () => {
  fakeServer(() => json({ items: [] }))
  window.print = () => {}
  const item = { community: 'c02', outcome: 'declined', excerpt: '我是张三' }
  const items = [
    { ...item, item_id: 'a', number: 'N-1', category: '0101', text: '更换线路', is_private: false },
    { ...item, item_id: 'b', number: 'N-2', category: '0601', text: '李四赔偿', is_private: true },
  ]
  const page = document.createElement('div')
  mount(page, Minutes, { meeting: { title: '联席会议', held_on: '2026-03-20', items } })
  page.querySelector('button')!.click()
  await waitUntil(() => !!document.querySelector('.print-out'))
  const paper = document.querySelector('.print-out')!.textContent
  expect(paper).toMatch(/N-1.*更换线路.*N-2/s)
  expect(paper).not.toMatch(/张三|李四|0601/)
})

test('a meeting gives an item of its agenda to a department', async () => {
  const items = [{ item_id: 'i', case_id: 'c', number: 'N-1', excerpt: '路灯修了又坏', escalated_at: AT }]
  const meeting = { meeting_id: 'm', title: '联席会议', held_on: '2026-03-20', quorum: true, items }
  const answers = { '/reference/departments': { items: [{ code: 'ZJJ', name_zh: '住建局' }] } }
  const { page, posted } = openPane(Meeting, 'dispatcher', answers, { meeting, problems: [] })
  await click(page, '交部门办理')
  await fill(page, '决议', '由住建局牵头，更换整条线路。')
  await fill(page, '办完日期', '2099-04-09')
  page.querySelector<HTMLElement>('.pick .button')!.click()
  await click(page, '住建局')
  submit(page)
  expect(await waitUntil(() => posted()[0])).toMatchObject([
    expect.stringMatching('/m/.*/i/'),
    { lead: 'ZJJ', text: '由住建局牵头，更换整条线路。', due_on: '2099-04-09' },
  ])
})
