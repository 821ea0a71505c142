import { expect, test } from 'vitest'
import Meeting from '../src/desk/conference/Meeting.vue'
import Minutes from '../src/desk/conference/Minutes.vue'
import ReferralForm from '../src/desk/tasks/ReferralForm.vue'
import { within } from './controls'
import { mount, openAs } from './pages'
import { AT } from './panes'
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
  const { page, posted } = openAs('dispatcher', Meeting, { meeting, problems: [] }, answers)
  await within(page).press('交部门办理')
  await within(page).fill('决议', '由住建局牵头，更换整条线路。')
  await within(page).fill('办完日期', '2099-04-09')
  page.querySelector<HTMLElement>('.pick .button')!.click()
  await within(page).press('住建局')
  await within(page).submit()
  expect(await waitUntil(() => posted()[0])).toMatchObject([
    expect.stringMatching('/m/.*/i/'),
    { lead: 'ZJJ', text: '由住建局牵头，更换整条线路。', due_on: '2099-04-09' },
  ])
})

test('a committee replies to the notice of a meeting', async () => {
  const meeting = { meeting_id: 'm', title: '联席会议', held_on: '2026-03-02', items: [] }
  const { press, tick, fill, page, posts } = openAs('committee', Meeting, { meeting, problems: [] })
  await press('回复是否参加')
  await tick('是')
  await fill('居委会的意见', '楼前的路坏了半年。')
  page.querySelector('form')!.requestSubmit()
  await posts(['/conference/meetings/m/replies', { attends: true, text: '楼前的路坏了半年。' }])
})

test('the chair reads the replies, and takes those who said yes as attending', async () => {
  const notes = [{ at: '2026-03-01T01:00:00Z', community: 'c02', attends: true, text: '楼前的路坏了半年。' }]
  const meeting = { meeting_id: 'm', title: '联席会议', held_on: '2026-03-02', items: [], notes }
  const { says, press, fill, page, posts } = openAs('dispatcher', Meeting, { meeting, problems: [] })
  await says('楼前的路坏了半年。')
  await press('登记到会')
  await fill('应到人数', '15')
  await fill('实到人数', '12')
  page.querySelector('form')!.requestSubmit()
  await posts(['/conference/meetings/m/attendance', { members: 15, present: 12, communities: ['c02'] }])
})

test('a meeting offers no attendance before its day', async () => {
  const meeting = { meeting_id: 'm', title: '联席会议', held_on: '2099-03-02', items: [] }
  const { says, page } = openAs('dispatcher', Meeting, { meeting, problems: [] })
  await says('开会当天才能登记')
  expect([...page.querySelectorAll('button')].map(each => each.textContent.trim())).toEqual(['不再召开', '更正通知'])
})

test('a disputed task is sent to an open meeting', async () => {
  const meetings = [
    { meeting_id: 'm', title: '四月联席会议', held_on: '2026-04-02' },
    { meeting_id: 'old', title: '三月联席会议', held_on: '2026-03-02', closed_at: AT },
  ]
  const form = openAs('dispatcher', ReferralForm, { task: { task_id: 't' } }, { '/conference/agenda': { meetings } })
  await form.tick('四月联席会议')
  expect(form.page.textContent).not.toContain('三月联席会议')
  await form.press('保存')
  await form.posts(['/tasks/t/referral', { meeting_id: 'm' }])
})

test('the chair resolves a dispute, and every resolution shows its owner and date', async () => {
  const dispute = { at: AT, ground: 'unfunded', reason: '没有经费' }
  const tasks = [{ task_id: 't', department: 'CGJ', community: 'c02', text: '张贴须知', dispute, assignment: null }]
  const certified = [
    { resolution_id: 'r', grid: 'c02-g01', category: '0101', recorded_at: AT, lead: 'ZJJ', due_on: '2026-04-09' },
  ]
  const meeting = {
    meeting_id: 'm',
    title: '联席会议',
    held_on: '2026-03-02',
    quorum: true,
    items: [],
    tasks,
    certified,
  }
  const { says, press, fill, posts } = openAs('dispatcher', Meeting, { meeting, problems: [] })
  await says('办理，2026年4月9日前办完')
  await press('登记对异议的决议')
  await fill('理由', '不在清单内')
  await press('保存')
  await posts(['/tasks/t/resolution', { meeting_id: 'm', ruling: 'withdrawn', corrects: false }])
})
