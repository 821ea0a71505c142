import { expect, test, vi } from 'vitest'
import { path } from '../src/router/router'
import { account } from '../src/session/session'
import { fill, find, openApp, press, says } from './app'
import { json, refusal, type Answers } from './server'
import { waitFor } from './waiting'

const ACCEPT = '/sessions/provider/accept'
const CALLBACK = '/signed-in?code=once&state=ours'
const INSPECTOR = { account: { account_id: 'zhang', display_name: '张三', roles: ['inspector'] } }
const PROVIDER: Answers = {
  '/sessions/provider': ({ method }) => json(method === 'POST' ? { url: '/authorize' } : { name: '统一身份认证' }),
}

test('staff are sent to the district’s provider', async () => {
  const leave = vi.spyOn(location, 'assign').mockReturnValue()
  await openApp('/', null, PROVIDER)
  await press('工作人员', 'button, label')
  await press('用统一身份认证登录')
  await waitFor(() => expect(leave).toHaveBeenCalledWith('/authorize'))
})

test('who has an app here is asked for its code, and the provider’s code leaves the address', async () => {
  const answers: Answers = { [ACCEPT]: () => refusal(401, 'code_needed') }
  const app = await openApp(CALLBACK, null, answers)
  await fill('验证码', '042137')
  expect(location.search).toBe('')
  Object.assign(answers, { [ACCEPT]: INSPECTOR, '/me': INSPECTOR })
  await press('登录')
  await waitFor(() => expect([path.value, account.value?.account_id]).toEqual(['/', 'zhang']))
  expect(await app.sent(ACCEPT)).toMatchObject({ authorization_code: 'once', state: 'ours', code: '042137' })
})

const unlinked = () => json({ code: 'link_needed', fields: { identity: '张三' } }, 403)

test('who is not linked is told the next step, and links the account with its password', async () => {
  const answers: Answers = { [ACCEPT]: unlinked }
  const app = await openApp(CALLBACK, null, answers)
  for (const text of ['“张三”', '请打开邀请里的链接']) await says(text)
  await fill('账号', 'zhang.san')
  await fill('当前密码', 'a long password')
  Object.assign(answers, { [ACCEPT]: INSPECTOR, '/me': INSPECTOR })
  await press('关联并登录')
  await waitFor(() => expect(account.value?.account_id).toBe('zhang'))
  expect(await app.sent(ACCEPT)).toMatchObject({ state: 'ours', login: 'zhang.san', password: 'a long password' })
})

test('an invitation links an identity once the person has seen whose it is', async () => {
  const invitation = 'x'.repeat(43)
  const leave = vi.spyOn(location, 'assign').mockReturnValue()
  const answers: Answers = { ...PROVIDER, [ACCEPT]: unlinked, '/invitations/preview': INSPECTOR.account }
  const app = await openApp(`/invitation#${invitation}`, null, answers)
  await press('不设密码，用统一身份认证登录')
  await waitFor(() => expect(leave).toHaveBeenCalledWith('/authorize'))
  history.pushState(null, '', CALLBACK)
  path.value = location.pathname
  await says('“张三”')
  expect(await app.sent(ACCEPT)).not.toHaveProperty('invitation')
  answers[ACCEPT] = () => refusal(403, 'second_factor_needed')
  await press('关联并登录')
  await says('请先返回邀请，设置密码')
  await find(`a[href="/invitation#${invitation}"]`, '返回邀请')
  Object.assign(answers, { [ACCEPT]: INSPECTOR, '/me': INSPECTOR })
  await press('关联并登录')
  await waitFor(() => expect(account.value?.account_id).toBe('zhang'))
  expect(await app.sent(ACCEPT)).toMatchObject({ invitation })
  expect(sessionStorage.leftForProvider).toBeUndefined()
})

test('who is refused reads why, and is led back', async () => {
  await openApp(CALLBACK, null, { [ACCEPT]: () => refusal(403, 'no_fresh_sign_in') })
  await find('[role=alert]', 'no_fresh_sign_in')
  await find('a[href="/"]', '返回登录')
})

test('who gives up at the provider can start again', async () => {
  const app = await openApp('/signed-in?error=access_denied', null)
  await says('登录没有完成')
  await find('a[href="/"]', '返回登录')
  expect(app.posted()).toEqual([])
})

test('the provider unlocks a desk, and leads back to its page', async () => {
  const leave = vi.spyOn(location, 'assign').mockReturnValue()
  const answers = {
    ...PROVIDER,
    [ACCEPT]: INSPECTOR,
    '/me': INSPECTOR,
    '/sign-ins/search': () => json({ code: 'unauthenticated', fields: { locked: true } }, 401),
  }
  const app = await openApp('/desk/sign-ins', 'inspector', answers, { isWide: true })
  await says('工作台已锁定')
  await press('用统一身份认证登录')
  await waitFor(() => expect(leave).toHaveBeenCalled())
  history.pushState(null, '', CALLBACK)
  path.value = location.pathname
  await app.sent(ACCEPT)
  await waitFor(() => expect(path.value).toBe('/desk/sign-ins'))
})
