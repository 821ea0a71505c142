import { afterEach, expect, test, vi } from 'vitest'
import { h, ref, type SetupContext } from 'vue'
import Accounts from '../src/desk/accounts/Accounts.vue'
import Allowances from '../src/desk/announcements/Allowances.vue'
import { useChosenRow } from '../src/desk/chosenRow'
import { within } from './controls'
import { mount, newPage } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))
afterEach(() => vi.useRealTimers())

test('the list of accounts shows what a colleague has changed', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const account = { account_id: 'one', login: 'zs', display_name: '张三', roles: [], appointments: [], state: 'active' }
  fakeServer(({ path }) => json({ items: path.startsWith('/accounts?') ? [account] : [], next_cursor: null }))
  const page = newPage()
  mount(page, Accounts)
  await waitFor(() => expect(page.textContent).toContain('张三'))
  account.display_name = '张珊'
  vi.advanceTimersByTime(15_000)
  await waitFor(() => expect(page.textContent).toContain('张珊'))
})

test('a chosen row follows its list, and stays as it last was when it leaves', () => {
  const rows = ref([{ id: 'a', text: 'old' }])
  const chosen = useChosenRow(() => rows.value, 'id')
  chosen.value = rows.value[0]
  for (const next of [[{ id: 'a', text: 'new' }], []]) {
    rows.value = next
    expect(chosen.value?.text).toBe('new')
  }
})

test('an allowance that is opened again before its list has caught up follows the list', async () => {
  const listed = (texts: number) => json({ items: [{ community: 'c01', used: 0, monthly_texts: texts }] })
  const server = fakeServer(() => listed(100))
  const page = newPage()
  mount(page, Allowances)
  const open = async () => (await waitUntil(() => page.querySelector<HTMLElement>('p > button'))).click()
  await open()
  await waitUntil(() => page.querySelector('form'))
  let answer!: (response: Response) => void
  const slow = new Promise<Response>(resolve => (answer = resolve))
  server.handler = ({ method }) => (method === 'POST' ? json({}) : slow)
  await within(page).submit()
  await waitUntil(() => !page.querySelector('form'))
  await open()
  await waitUntil(() => page.querySelector('form'))
  answer(listed(200))
  await waitFor(() => expect(page.querySelector('input')!.value).toBe('200'))
})
