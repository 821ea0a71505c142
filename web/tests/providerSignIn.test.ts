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

test('whom nobody has invited reads the refusal, and is led back', async () => {
  await openApp(CALLBACK, null, { [ACCEPT]: () => refusal(403, 'no_account') })
  await find('[role=alert]', 'no_account')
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
