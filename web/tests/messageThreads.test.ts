import { expect, onTestFinished, test } from 'vitest'
import { unreadCount } from '../src/notifications/unread'
import Messages from '../src/pages/Messages.vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

const THREAD = { total: 7, unread: 3, danger: false, news_zh: '您反映的问题已受理。' }
const LATEST = {
  message_id: 'm7',
  case_id: 'c',
  number: 'Q-7',
  template: 'case.classified',
  text_zh: '您反映的问题“第二网格”已受理。',
  at: '2026-03-02T01:00:00Z',
}

async function showThread(thread: object, role = 'resident') {
  const posted: string[] = []
  fakeServer(({ path }) => {
    if (path.includes('/read')) posted.push(path)
    if (path.startsWith('/me/home')) return json({ members: [{ person_id: 'father', name: '王建国' }] })
    const items = path.includes('threads=true') ? [{ ...LATEST, thread: { ...THREAD, ...thread } }] : []
    return json({ items, unread: 3, unread_threads: 1 })
  })
  account.value = { account_id: 'me', roles: [role] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const page = document.createElement('div')
  mount(page, Messages)
  return { row: await waitUntil(() => page.querySelector('li.thread')), posted }
}

test('a case is one unread row in her own words, and counts once', async () => {
  const { row } = await showThread({ case: { excerpt: '灯不亮了', mine: true } })
  expect(row.textContent).toMatch(/^未读\s*灯不亮了\s*您反映的问题已受理。/)
  expect(unreadCount.value).toBe(1)
})

test('opening a row marks the whole thread as read and leads to the case', async () => {
  const { row, posted } = await showThread({ case: { excerpt: '灯不亮了', mine: true } })
  row.querySelector('button')!.click()
  await waitFor(() => expect(posted).toEqual(['/messages/m7/read?thread=true']))
  await waitFor(() => expect(location.pathname).toBe('/cases/c'))
})

test.each([
  ['father', '替王建国申请高龄津贴'],
  ['me', '申请高龄津贴'],
])('an application for %s is titled %s', async (applicant_id, title) => {
  const { row } = await showThread({
    unread: 0,
    case: { excerpt: '申请高龄津贴。所需材料：身份证。', mine: true, applicant_id },
  })
  await waitFor(() => expect(row.querySelector('.title')!.textContent.trim()).toBe(title))
})

test('without words that they may read, staff get the text of the message and can unfold the others', async () => {
  const { row } = await showThread({ danger: true }, 'grid_worker')
  expect(row.textContent).toMatch(/危险警报.*第二网格.*共7条消息，3条未读/s)
})
