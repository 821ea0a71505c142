import { expect, onTestFinished, test } from 'vitest'
import { shortenToHeading } from '../src/phone/case/heading'
import ResidentCase from '../src/phone/case/ResidentCase.vue'
import { account } from '../src/session/session'
import { typeInto } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const AT = '2020-01-02T02:00:00Z'
const CASE = { mine: true, text: '灯不亮。', number: 'Q-7', grid: '', step: 4, reported_at: AT, evidence: [] }
const REPORTED = { position: 1, step: 'report', at: AT, role: 'reporter', state: 'reported', detail: {} }

function showCase(state: string, action: string, fields: object = {}) {
  const entries = [REPORTED, { ...REPORTED, position: 2, step: 'work_order.completed', state: 'answered' }]
  const server = fakeServer(() => json({ items: [], entries, grids: [], centre: { name: {}, number: '' } }))
  account.value = { account_id: 'me', roles: ['resident'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const page = document.createElement('div')
  mount(page, ResidentCase, { view: { ...CASE, case_id: state, state, actions: [{ step: action }], ...fields } })
  const textsOf = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent.trim())
  return {
    page,
    server,
    textsOf,
    barShows: (...labels: string[]) => waitFor(() => expect(textsOf('.requests .button')).toEqual(labels)),
  }
}

test('her page has her words as its title, who acts, and the stages ahead', async () => {
  const { textsOf, barShows } = showCase('answered', 'add_text', { waits_for: 'grid_worker' })
  await barShows('打电话', '修错了或没修好？')
  expect(textsOf('h1, .standing-card h2')).toEqual(['灯不亮', '等网格员核查'])
  expect(textsOf('li.ahead')).toEqual(['核查办理结果', '请您确认解决了没有'])
})

test('she says in the bar that it is not fixed, and can still change her mind in the form', async () => {
  const { page, barShows } = showCase('checked', 'record_satisfied')
  await barShows('打电话', '解决了', '没有解决')
  page.querySelectorAll('.requests input')[1]!.dispatchEvent(new Event('change', { bubbles: true }))
  await barShows('打电话', '发送')
  expect(page.querySelectorAll('form [name=solved]')).toHaveLength(2)
  expect(page.querySelector('.requests .main')!.getAttribute('form')).toBe(page.querySelector('form')!.id)
})

test('the bar offers to send an answer only once there is one', async () => {
  const { page, barShows } = showCase('awaiting_reporter', 'answer_question', { question: '哪个单元？' })
  await barShows('打电话', '去回答')
  await typeInto(page.querySelector('textarea')!, '五单元')
  await barShows('打电话', '发送')
})

test.each([
  ['13号楼前面的井盖翘起来了，骑车过去很颠，晚上怕绊倒人。', '13号楼前面的井盖翘起来了'],
  ['你好，我想反映一下我们楼下那个路灯已经好几天不亮了', '你好，我想反映一下我们楼下那个路灯已经好…'],
  ['The lamp by the gate is dark', 'The lamp by the gate is dark'],
])('the heading of %s', (text, heading) => {
  expect(shortenToHeading(text)).toBe(heading)
})

test.each([false, true])('a case names its grid worker to ring, unless it is confidential: %s', async confidential => {
  const { page, server } = showCase('reported', 'add_text', { grid: 'g', confidential })
  await waitFor(() => expect(page.querySelector('a[href="tel:12345"]')).not.toBeNull())
  expect(server.received.some(({ path }) => path === '/offices/g')).toBe(!confidential)
})
