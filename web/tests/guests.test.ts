import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { isOffline } from '../src/api/network'
import { checkBrowser } from '../src/app/browser'
import { checkBuild } from '../src/app/newBuild'
import { enqueue } from '../src/outbox/outbox'
import LookupCodePage from '../src/pages/LookupCodePage.vue'
import { navigate, path } from '../src/router/router'
import { lookupCodes } from '../src/session/erasure'
import { account } from '../src/session/session'
import ContactStep from '../src/signin/guest/ContactStep.vue'
import ResumeSession from '../src/signin/guest/ResumeSession.vue'
import SignIn from '../src/signin/SignIn.vue'
import { allEntries } from '../src/storage/store'
import { mount } from './pages'
import { openOnPhone } from './phone'
import { offline, refusal } from './server'
import { waitFor } from './waiting'

vi.mock('../src/api/live')
vi.mock('../src/phone/prefetch')

const CODE = 'ABCD-1234-ABCD-5678'
const SESSION = { account: { account_id: 'guest', roles: ['resident'], guest: 'lookup_code' }, lookup_code: CODE }
const remember = (id: string) => (localStorage.lookupCodes = JSON.stringify({ [id]: { code: CODE, since: 1 } }))

beforeEach(() => {
  localStorage.clear()
  sessionStorage.clear()
})

test.each([
  ['no text messages can be sent', false, false],
  ['it is anonymous', true, true],
  ['she leaves no number', true, false],
])('a stranger’s report gets a lookup code if %s', async (_, by_phone, anonymous) => {
  const send = vi.fn()
  const answers = { '/sessions/code-delivery': { by_phone }, '/sessions/guests': SESSION }
  const step = await openOnPhone(null, ContactStep, { anonymous, send }, answers)
  if (by_phone && !anonymous) {
    await waitFor(() => expect(step.page.querySelector('button:disabled')).toBeNull())
    await step.press('不留手机号，直接提交')
  }
  await waitFor(() => expect(send).toHaveBeenCalledOnce())
  expect(lookupCodes().guest?.code).toBe(CODE)
})

test('a stranger who tries again after a lost network is still asked for a phone', async () => {
  const away = refusal(503, 'unavailable')
  const answers: Record<string, object> = { '/sessions/code-delivery': away, '/sessions/guests': away }
  const step = await openOnPhone(null, ContactStep, { anonymous: false, send: vi.fn() }, answers)
  await step.says('再试一次')
  answers['/sessions/code-delivery'] = { by_phone: true }
  await step.submit()
  await step.says('留下手机号')
})

test('a private link opens its reports, and leaves the address bar', async () => {
  navigate('/follow#abcd1234abcd5678')
  const { sent } = await openOnPhone(null, LookupCodePage, {}, { '/sessions/lookup': SESSION })
  expect([location.hash, (await sent('/sessions/lookup')).lookup_code]).toEqual(['', 'abcd1234abcd5678'])
  await waitFor(() => expect([path.value, lookupCodes().guest?.code]).toEqual(['/records', CODE]))
})

test('a private link signs nobody out unasked, and a code that the phone remembers takes one tap', async () => {
  remember('guest')
  navigate('/follow#another')
  const { sent, press } = await openOnPhone('resident', LookupCodePage, {}, { '/sessions/lookup': SESSION })
  await press('尾号5678')
  expect(await sent('/sessions/lookup')).toMatchObject({ lookup_code: CODE })
  await waitFor(() => expect(path.value).toBe('/records'))
})

test('the codes that a phone remembers can be removed from it', async () => {
  remember('guest')
  navigate('/follow')
  vi.stubGlobal('confirm', () => true)
  const { page, press } = await openOnPhone(null, LookupCodePage)
  await press('全部清除')
  await waitFor(() => expect([page.textContent.includes('尾号'), lookupCodes()]).toEqual([false, {}]))
})

test('a guest whose session has ended goes on by her code, unasked', async () => {
  const { page, sent } = await openOnPhone('resident', () => null, {}, { '/sessions/lookup': SESSION })
  remember(account.value!.account_id)
  mount(page.appendChild(document.createElement('div')), ResumeSession)
  expect(await sent('/sessions/lookup')).toMatchObject({ lookup_code: CODE })
  await waitFor(() => expect(account.value?.account_id).toBe('guest'))
})

test('a guest whose code the server has lost gets a new one, which takes over what waits', async () => {
  vi.spyOn(location, 'assign').mockImplementation(() => {})
  const answers = { '/sessions/lookup': refusal(401, 'wrong_lookup_code'), '/sessions/guests': SESSION }
  const { page, server, says, press } = await openOnPhone('resident', () => null, {}, answers)
  const { handler } = server
  server.handler = request => (request.path === '/cases' ? offline() : handler(request))
  await enqueue({ kind: 'report', path: '/cases', title: '井盖松了', body: { text: '井盖松了', channel: 'app' } })
  remember(account.value!.account_id)
  mount(page.appendChild(document.createElement('div')), ResumeSession)
  await says('请重新反映一次')
  await press('换新查询码')
  await waitFor(() => expect(location.assign).toHaveBeenCalledWith('/records'))
  expect([await allEntries(), Object.keys(lookupCodes())]).toMatchObject([[{ owner: 'guest' }], ['guest']])
})

test('signing in keeps its step over a reload, and can send a new code', async () => {
  const answers = { '/sessions/code-delivery': { by_phone: true }, '/sessions/codes': { request_id: 'r' } }
  const first = await openOnPhone(null, SignIn, {}, answers)
  await first.fill('#phone', '13900000001')
  await first.submit()
  await first.find('#code')
  first.unmount()
  const second = await openOnPhone(null, SignIn, {}, answers)
  await second.press('重新获取验证码')
  await second.says('已重新发送')
  expect(await second.sent('/sessions/codes')).toEqual({ phone: '13900000001' })
})

test('signing in without a network says so', async () => {
  const form = await openOnPhone(null, SignIn, {}, { '/sessions/code-delivery': { by_phone: true } })
  await form.fill('#phone', '13900000001')
  form.server.handler = offline
  isOffline.value = true
  onTestFinished(() => void (isOffline.value = false))
  await form.submit()
  await form.says('要联网')
})

test.each([true, false])('a browser is told that it is too old unless it knows :focus-visible (%s)', isCurrent => {
  vi.stubGlobal('CSS', { supports: () => isCurrent })
  document.body.innerHTML = '<p id="old-browser"></p>'
  checkBrowser()
  expect(document.getElementById('old-browser')?.className).toBe(isCurrent ? undefined : 'confirmed')
})

// This is the last test, since the router stays outdated.
test('an open page loads a new build at its next navigation, and not before', async () => {
  const load = vi.spyOn(location, 'assign').mockImplementation(() => {})
  vi.stubGlobal('fetch', async () => new Response('', { status: 404 }))
  await checkBuild()
  expect(load).not.toHaveBeenCalled()
  navigate('/records')
  expect(load).toHaveBeenCalledWith('/records')
})
