import { expect, test, vi } from 'vitest'
import CallBackPane from '../src/desk/visits/CallBackPane.vue'
import VisitPane from '../src/desk/visits/VisitPane.vue'
import { pressKeys, within } from './controls'
import { AT, caseView, openPane, steps } from './panes'
import { refusal } from './server'
import { waitFor, waitUntil } from './waiting'

const CONTACT = { name: '王秀兰', phone: '19900000077' }
const VISIT = caseView({ actions: steps('record_satisfied', 'record_dissatisfied', 'record_attempt') })

async function ring(pane: ReturnType<typeof openPane>) {
  await pane.button('查看电话')
  pressKeys('t')
  await waitFor(() => expect(pane.page.textContent).toContain(CONTACT.phone))
  return pane
}
const openVisit = () => openPane('clerk', VisitPane, { '/cases/c': VISIT, '/cases/c/contact': CONTACT })

test('a return visit takes two keys, and no score counts before the number is shown', async () => {
  const pane = openVisit()
  await pane.button('查看电话')
  pressKeys('3')
  await ring(pane)
  pressKeys('5')
  await waitFor(() => expect(pane.onDone).toHaveBeenCalledWith('已结案：很满意'))
  expect(pane.posted().slice(1)).toEqual([
    ['/cases/c/visits/satisfied', { resolved: true, score: 5, channel: 'phone' }],
  ])
})

test('a low score that is not confirmed is not sent, and 0 notes an unanswered call', async () => {
  vi.stubGlobal('confirm', () => false)
  const { posted, onDone } = await ring(openVisit())
  pressKeys('1')
  pressKeys('0')
  await waitFor(() => expect(onDone).toHaveBeenCalledWith('已记下第1次未接通'))
  expect(posted().map(([path]) => path)).toEqual(['/cases/c/contact', '/cases/c/visits/attempts'])
})

test('a score for a case that a colleague has just closed is refused in sight', async () => {
  const answers = {
    '/cases/c': VISIT,
    '/cases/c/contact': CONTACT,
    '/cases/c/visits/satisfied': refusal(409, 'illegal_transition'),
  }
  const { page, onDone } = await ring(openPane('clerk', VisitPane, answers))
  pressKeys('4')
  await waitFor(() => expect(page.querySelector('[role=alert]')?.textContent).toContain('illegal_transition'))
  expect(onDone).not.toHaveBeenCalled()
})

test('while the form for an unsolved case is open, no key closes the case, and the form sends it back', async () => {
  const { page, posted } = await ring(openVisit())
  pressKeys('n')
  await waitUntil(() => page.querySelector('.bar-form form'))
  pressKeys('5')
  await new Promise(resolve => setTimeout(resolve))
  expect(posted()).toHaveLength(1)
  await within(page).fill('还有什么没解决', '修好一天后又不亮了。')
  await within(page.querySelector('form')!).press('电话')
  await within(page).submit()
  await waitFor(() =>
    expect(posted()[1]).toMatchObject([
      '/cases/c/visits/dissatisfied',
      { reason: '修好一天后又不亮了。', channel: 'phone' },
    ]),
  )
})

test.each([
  ['stays open for the visit', VISIT, 0],
  ['is done if somebody else rings', caseView(), 1],
])('a passed check %s', async (_, after, timesDone) => {
  const answers = { '/cases/c': caseView({ state: 'answered', actions: steps('pass_check', 'fail_check') }) }
  const { page, button, findButton, onDone } = openPane('clerk', VisitPane, answers)
  await button('核查通过')
  pressKeys('y')
  const form = await waitUntil(() => page.querySelector<HTMLFormElement>('.bar-form form'))
  answers['/cases/c'] = after
  form.dispatchEvent(new Event('submit'))
  await waitUntil(() => findButton('查看电话') || onDone.mock.calls.length)
  expect(onDone).toHaveBeenCalledTimes(timesDone)
})

test.each([
  ['4', { fixed: true, score: 4 }],
  ['0', { fixed: null, score: null }],
])('in a call-back, %s records %j, and the case has no second form', async (key, answer) => {
  const { page, posted, onDone } = await ring(
    openPane('hotline', CallBackPane, {
      '/cases/c': caseView({ state: 'merged', master_id: 'main' }),
      '/cases/c/outcome': { finished_at: AT, until: AT, result: '已供暖', actions: ['fixed', 'not_fixed', 'call'] },
      '/cases/c/outcome/contact': CONTACT,
    }),
  )
  await waitFor(() => expect(page.textContent).toContain('已供暖'))
  expect(page.querySelector('[name=fixed]')).toBeNull()
  pressKeys(key)
  await waitFor(() => expect(onDone).toHaveBeenCalled())
  expect(posted()[1]).toEqual(['/cases/c/outcome', { ...answer, reason: '', channel: 'phone' }])
})

test('a check at the desk shows an objection, and needs a reason to pass', async () => {
  const entries = ['work_order.completed', 'add_text'].map((step, position) => ({
    ...{ step, position, at: AT, role: position ? 'reporter' : 'department' },
    detail: { text: position ? '还黑着' : '已换灯泡' },
  }))
  const view = caseView({ state: 'answered', actions: steps('pass_check', 'fail_check') })
  const { page, posted } = openPane('grid_worker', VisitPane, { '/cases/c': view, '/cases/c/timeline': { entries } })
  await waitFor(() => expect(page.textContent).toMatch(/又说.*还黑着/))
  pressKeys('y')
  ;(await waitUntil(() => page.querySelector('.bar-form form'))).dispatchEvent(new Event('submit'))
  await waitFor(() => expect(page.querySelector('[data-field=reason] .faulty')?.textContent).toContain('通过的理由'))
  expect(posted()).toEqual([])
})
