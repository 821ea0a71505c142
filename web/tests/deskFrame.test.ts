import { expect, onTestFinished, test, vi } from 'vitest'
import { h, type Ref } from 'vue'
import type { Account } from '../src/api/types'
import App from '../src/app/App.vue'
import { findHome, listSections } from '../src/desk/desks'
import Frame from '../src/desk/Frame.vue'
import MessagesFrame from '../src/desk/frame/MessagesFrame.vue'
import { unreadCount } from '../src/notifications/unread'
import { lazyPage, navigate, wideScreen } from '../src/router/router'
import { account, renewing, signIn } from '../src/session/session'
import SignIn from '../src/signin/SignIn.vue'
import { pressKeys, within } from './controls'
import { mount, openAs } from './pages'
import { AT } from './panes'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/api/live')
vi.mock('../src/app/routes', () => ({ page: () => h('textarea'), isPublicPage: false }))
vi.mock('../src/session/session', async original => ({ ...(await original<object>()), STARTUP_RETRY_MS: 1 }))

const texts = (page: Element, selector: string) =>
  [...page.querySelectorAll(selector)].map(each => each.textContent.trim())

test.each([
  ['clerk', '/desk'],
  ['hotline', '/desk/window'],
  ['department', '/desk'],
  ['inspector', '/cockpit'],
  ['operator', '/desk'],
])('the day of a %s begins at %s', (role, path) => {
  account.value = { roles: [role] } as Account
  expect(findHome()).toBe(path)
})

test('a grid worker at a desk can go back to reporting', () => {
  account.value = { roles: ['grid_worker'] } as Account
  expect(listSections().map(({ to }) => to)).toEqual(['/desk', '/report', '/desk/cases'])
})

test('the frame marks the open section and its tab, and ? leads to the manual', async () => {
  navigate('/desk/grids')
  const { page } = openAs('dispatcher', Frame)
  expect(texts(page, 'a.entry')).toEqual(['待办', '案件', '居民', '议事', '数据', '设置', '消息'])
  expect(texts(page, 'nav [aria-current=page]')).toEqual(['设置', '网格'])
  pressKeys('?')
  const link = await waitUntil(() => page.querySelector('dialog a'))
  expect(link.getAttribute('href')).toMatch(/^\/public\/manual\/.*grids/)
})

test('a danger shows on any page and in its title, and leads to the alarm', async () => {
  navigate('/desk/cases')
  const items = [{ case_id: 'gas', text: '煤气味', certain: true, reported_at: AT }]
  const { page } = openAs('dispatcher', Frame, {}, { '/desks/dangers': { items } })
  await vi.dynamicImportSettled()
  await waitFor(() => expect(texts(page, 'a[href="/desk"] b')).toContain('1件生命危险待确认'))
  expect(document.title).toContain('生命危险待确认')
})

test('all messages are marked as read, beyond the first page', async () => {
  const first = '/messages?everything=true&threads=true&unread_only=true&limit=10'
  const answers = {
    [first]: { items: [{ message_id: 'a' }], next_cursor: 'more' },
    [`${first}&cursor=more`]: { items: [{ message_id: 'b' }], next_cursor: null },
  }
  const { page, posted } = openAs('department', MessagesFrame, {}, answers)
  unreadCount.value = 2
  await within(page).press('全部标为已读')
  await waitFor(() =>
    expect(posted().map(([path]) => path)).toEqual(['a', 'b'].map(id => `/messages/${id}/read?thread=true`)),
  )
})

test('a page whose script cannot be fetched says so, and loads again on request', async () => {
  const reload = vi.spyOn(location, 'reload').mockReturnValue()
  const missing = lazyPage(() => Promise.reject(new TypeError('Failed to fetch')))
  const { page } = openAs('grid_worker', { render: () => h(missing), errorCaptured: () => false })
  await within(page).press('重试')
  expect(page.textContent).toContain('页面没能打开')
  expect(reload).toHaveBeenCalledOnce()
})

test('signing in is tried again while the system starts', async () => {
  const { page, posted } = openAs('clerk', SignIn, { unlocks: true }, { '/sessions': refusal(503, 'unavailable') })
  await within(page).fill('账号', 'clerk-c02')
  await within(page).fill('密码', 'secret')
  await within(page).submit()
  await waitFor(() => expect(page.textContent).toContain('Title of unavailable'))
  expect(posted()).toHaveLength(4)
})

test('what was typed stays while its writer signs in again', async () => {
  const me = { account: { account_id: 'me', roles: ['resident'] } }
  fakeServer(() => json({ ...me, items: [] }))
  const page = document.createElement('div')
  mount(page, App)
  onTestFinished(() => void (account.value = null))
  const typedInto = await waitUntil(() => page.querySelector('textarea'))
  localStorage.signedInAs = 'staff'
  renewing.value = true
  await within(page).fill('账号', 'me')
  await within(page).fill('密码', 'secret')
  await within(page).submit()
  await waitUntil(() => !page.querySelector('dialog'))
  expect(page.querySelector('textarea')).toBe(typedInto)
})

test.each([
  ['clerk', true, true],
  ['clerk', false, false],
  ['grid_worker', true, false],
])('a %s who signs in, on a wide screen: %s, begins at the desk: %s', async (role, isWide, isDesk) => {
  const { page } = await vi.importActual<{ page: Ref<object> }>('../src/app/routes')
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(isWide)
  fakeServer(() => json({ account: { account_id: 'me', roles: [role] }, items: [] }))
  await signIn(role, 'secret')
  navigate('/desk')
  const desk = page.value
  navigate('/')
  expect(page.value === desk).toBe(isDesk)
})
