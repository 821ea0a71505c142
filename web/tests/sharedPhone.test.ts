import { expect, test } from 'vitest'
import CaseCode from '../src/signin/window/CaseCode.vue'
import PrivateMatters from '../src/signin/window/PrivateMatters.vue'
import { openAs } from './pages'

const CODE = 'ABCD-1234-ABCD-5678'
const UNLOCK = '/sessions/current/private-matters'

test('the code of a private matter is shown only on request', async () => {
  const { page, press, says } = openAs('resident', CaseCode, { caseId: 'c' }, { '/cases/c/code': { code: CODE } })
  await says('只在这部设备上显示')
  expect(page.textContent).not.toContain(CODE)
  await press('显示这件事的查询码')
  await says(CODE)
})

test('whoever misses a report on a shared phone is told where to get a code, and enters it', async () => {
  const { page, fill, press, says, sent } = openAs('resident', PrivateMatters, {}, { [UNLOCK]: {} })
  Object.assign(page.querySelector('details')!, { open: true }).dispatchEvent(new Event('toggle'))
  await says('社区服务中心或区指导中心')
  await fill('查询码或窗口登录码', CODE)
  await press('打开')
  expect(await sent(UNLOCK)).toEqual({ code: CODE })
  await says('已打开')
})
