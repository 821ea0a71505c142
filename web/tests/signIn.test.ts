import { expect, test } from 'vitest'
import ProviderCallback from '../src/desk/accounts/ProviderCallback.vue'
import Deletion from '../src/signin/guest/Deletion.vue'
import SignIn from '../src/signin/SignIn.vue'
import { openAs } from './pages'
import { refusal } from './server'

const ACCEPT = '/sessions/provider/accept'

test('a district that sends no codes asks for a window code, and says what that cannot do', async () => {
  const { says } = openAs('resident', SignIn, {}, { '/sessions/code-delivery': { by_phone: false } })
  for (const text of ['本区还没有开通短信验证码', '这些事项请到窗口办理']) await says(text)
})

test.each(['统一身份认证', null])('staff are offered the identity provider if there is one (%s)', async name => {
  const { press, says, findButton } = openAs(
    'clerk',
    SignIn,
    {},
    {
      '/sessions/provider': { name },
      '/sessions/code-delivery': { by_phone: false },
    },
  )
  // The form asks for the provider before it asks how codes are delivered.
  await says('本区还没有开通短信验证码')
  await press('工作人员')
  expect(!!findButton('用')).toBe(!!name)
})

function returnFromProvider(answer: Response) {
  history.replaceState(null, '', '/signed-in?code=c&state=s')
  return openAs('clerk', ProviderCallback, {}, { [ACCEPT]: answer })
}

test('whoever has an authenticator app is asked for its code after the provider', async () => {
  const { fill, press, sends } = returnFromProvider(refusal(401, 'code_needed'))
  await fill('输入应用显示', '042137')
  await press('登录')
  await sends(ACCEPT, { code: null }, { authorization_code: 'c', state: 's', code: '042137' })
})

test('a guest who deletes their data gives the name that they wrote', async () => {
  const { fill, press, sends } = openAs('guest', Deletion)
  await fill('上报里写过的姓名', '司马文')
  await press('确认删除')
  await sends('/me/deletion', { name: '司马文' })
})
