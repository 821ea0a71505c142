import { expect, onTestFinished, test, vi } from 'vitest'
import { h, reactive } from 'vue'
import { callAs } from '../src/api/call'
import { isOffline } from '../src/api/network'
import PhoneCase from '../src/case/PhoneCase.vue'
import { groupFilesByStage } from '../src/case/pictures'
import Pictures from '../src/case/Pictures.vue'
import CheckView from '../src/case/steps/CheckView.vue'
import ActiveIncidents from '../src/incident/ActiveIncidents.vue'
import { uuid } from '../src/lib/uuid'
import { openOutbox } from '../src/outbox/outbox'
import ResidentCase from '../src/phone/case/ResidentCase.vue'
import ReceiptPage from '../src/phone/receipt/ReceiptPage.vue'
import { navigate } from '../src/router/router'
import { account } from '../src/session/session'
import { typeInto } from './controls'
import { mount } from './pages'
import { caseView, steps } from './panes'
import { fakeServer, json, offline } from './server'
import { waitFor } from './waiting'

vi.mock('../src/media/voice/recording', async () => {
  const { ref } = await import('vue')
  const sound = () => ({ key: uuid(), type: 'audio/webm', size: 1, preview: '', bytes: new ArrayBuffer(1) })
  return {
    canRecord: () => true,
    useMicrophone: (add: (file: object) => void) => ({
      ...{ state: ref('idle'), secondsLeft: ref(9), error: ref('') },
      start: () => add(sound()),
    }),
  }
})

const entry = (position: number, step: string, detail = {}, role = 'reporter') => ({
  ...{ position, step, detail, role },
  at: '2020-01-02T02:00:00Z',
})
const ENTRIES = [
  entry(1, 'ask_reporter', { question: '哪个单元？' }, 'dispatcher'),
  entry(2, 'answer_question', { answer: '三单元' }),
  entry(3, 'add_text', { text: '写错了，是五单元' }),
  entry(4, 'work_order.completed', { text: '已换灯泡' }, 'department'),
  entry(5, 'add_text', { text: '还黑着' }),
]

async function start(role: string, fields: object = {}) {
  const view = caseView({ case_id: uuid(), mine: role === 'resident', evidence: [], grid: '', ...fields })
  const server = fakeServer(({ path }) =>
    json(path === `/cases/${view.case_id}` ? view : { items: [], entries: ENTRIES, grids: [], media_id: 'voice' }),
  )
  const owner = uuid()
  callAs(owner)
  account.value = { account_id: owner, roles: [role] } as typeof account.value
  await openOutbox(owner)
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  async function find(selector: string) {
    await waitFor(() => expect(page.querySelector(selector)).not.toBeNull())
    return page.querySelector<HTMLInputElement>(selector)!
  }
  const hasSent = (end: string, body: object) =>
    waitFor(() =>
      expect(server.received.find(each => each.method === 'POST' && each.path.endsWith(end))?.body).toMatchObject(body),
    )
  return { view, page, server, find, hasSent }
}

test.each([ReceiptPage, ResidentCase])('the bar’s main button sends a danger’s typed place (%#)', async component => {
  const { view, page, find, hasSent } = await start('resident', {
    ...{ state: 'reported', step: 1, danger: true, address: '', point: null, actions: steps('add_text') },
  })
  navigate(`/sent/${view.case_id}`)
  mount(page, component, component === ResidentCase ? { view } : {})
  const field = await find('#where')
  await typeInto(field, '11号楼5单元')
  await waitFor(() => expect(page.querySelector('.bar .main')?.textContent).toBe('告知位置'))
  expect(page.querySelector('.bar a')).toBeNull()
  ;(await find('.bar .main')).click()
  await hasSent('/additions', { text: '具体位置：11号楼5单元' })
})

test('the checker reads the reporter’s answer and correction, and each addition once', async () => {
  const { view, page, find } = await start('grid_worker', { state: 'answered', actions: steps('pass_check') })
  mount(page, CheckView, { view })
  expect((await find('.added')).textContent).toMatch(/哪个单元.*三单元.*写错了，是五单元/)
  expect(page.textContent.match(/还黑着/g)).toHaveLength(1)
})

test('an addition can be spoken', async () => {
  const { view, page, find, hasSent } = await start('resident', { state: 'reported', actions: steps('add_text') })
  mount(page, ResidentCase, { view, step: 'add_text' })
  ;(await find('form.asked .speak')).click()
  expect((await find('.recorder b')).textContent).toContain('还没有发出')
  ;(await find('form.asked .main')).click()
  await hasSent('/additions', { text: '请听录音。', evidence: ['voice'] })
})

test.each([
  ['checked', 'record_satisfied', '.bar [name=solved][value=false]', '/dissatisfied'],
  ['closed', 'reopen', '.bar .button:not(.ring)', '/reopening'],
])('an objection to a %s case can be spoken', async (state, step, opener, path) => {
  const { view, page, find, hasSent } = await start('resident', { state, actions: steps(step, 'add_text') })
  mount(page, ResidentCase, { view })
  ;(await find(opener)).click()
  ;(await find('#reporter-form .speak')).click()
  await find('.recorder b')
  ;(await find('.bar .main')).click()
  await hasSent('/additions', { evidence: ['voice'] })
  await hasSent(path, { reason: '请听录音。' })
})

test('her own page does not call her the reporter', async () => {
  const { view, page, find } = await start('resident', { state: 'in_progress' })
  mount(page, ResidentCase, { view })
  await find('.added')
  expect(page.textContent).not.toContain('上报人')
})

test('a recording is not said to date from the report', () => {
  expect(groupFilesByStage([{ kind: 'sound', stage: 'report', url: 'u' }] as never)[0]!.label).toBe('语音留言')
})

test('joining an incident takes one row, and can be undone after the place has changed', async () => {
  const { page, server, find } = await start('resident')
  const incident = { incident_id: 'i', title: '停水', state: 'open', category: 'w', communities: [], places: [] }
  server.handler = ({ path }) => json({ ...incident, items: path.endsWith('place=a') ? [incident] : [] })
  const props = reactive({ place: 'a', draft: { incident: null, category: null, text: '' } })
  mount(page, () => h(ActiveIncidents, { ...props, onChanged: draft => Object.assign(props.draft, draft) }))
  const offer = await find('.incident-row .button')
  expect(page.querySelector('.estimate')).toBeNull()
  offer.click()
  props.place = 'b'
  await waitFor(() => expect(offer.isConnected).toBe(false))
  ;(await find('.incident-row .button')).click()
  expect(props.draft).toEqual({ incident: null, category: null, text: '' })
})

test.each([
  ['', true],
  ['灯不亮', false],
])('removing the only file of a report with the words "%s" warns: %s', async (text, warns) => {
  const files = [{ media_id: 'm', kind: 'document', stage: 'report', url: '/m', cycle: 1 }]
  const view = caseView({ text, evidence: files, actions: steps('remove_evidence') })
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, { render: () => h(Pictures, { files, view } as never) })
  page.querySelector('button')!.click()
  await waitFor(() => expect(page.textContent).toContain('案件中不再显示'))
  expect(page.textContent.includes('没有内容了')).toBe(warns)
})

test('a checker who passes the work despite an objection is warned, and asked why', async () => {
  const { view, page, find } = await start('grid_worker', { state: 'answered', actions: steps('pass_check') })
  mount(page, CheckView, { view })
  expect((await find('.since')).textContent).toMatch(/又说.*还黑着/)
  ;(await find('[name=passes][value=true]')).click()
  await find('#why-pass')
  expect(page.textContent).toContain('请先核实')
})

test('a grid worker at a danger can ring for help and write a note', async () => {
  const { view, page, find } = await start('grid_worker', { state: 'reported', step: 1, danger: true })
  mount(page, PhoneCase, { view })
  await find('a[href="tel:119"]')
  await waitFor(() => expect(page.textContent).toMatch(/找人帮忙.*新备注/s))
})

test('gas that she adds to another case gets its advice', async () => {
  const { view, page, server, find } = await start('resident', { state: 'classified' })
  const added = { ...entry(2, 'add_text', { text: '还有煤气味', danger_id: 'gas' }), at: new Date().toISOString() }
  server.handler = ({ path }) =>
    json(path === '/cases/gas' ? caseView({ danger_kinds: ['gas_leak'] }) : { items: [], entries: [added], grids: [] })
  mount(page, ResidentCase, { view })
  expect((await find('.emergency .advice')).textContent).toContain('别碰开关')
})

test('a step says beforehand that it needs a network, and can be sent once there is one', async () => {
  const files = [{ media_id: 'm', kind: 'document', stage: 'report', url: '/m', cycle: 1 }]
  const { view, page, server, find, hasSent } = await start('resident', { actions: steps('remove_evidence') })
  mount(page, { render: () => h(Pictures, { files, view } as never) })
  ;(await find('button')).click()
  const [form, online] = [await find('form.asked'), server.handler]
  onTestFinished(() => void (isOffline.value = false))
  isOffline.value = true
  server.handler = offline
  await waitFor(() => expect(form.querySelector('[role=status]')?.textContent).toContain('要联网'))
  form.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(form.querySelector('[role=alert]')?.textContent).toContain('要联网'))
  isOffline.value = false
  server.handler = online
  server.received.length = 0
  form.dispatchEvent(new Event('submit'))
  await hasSent('', {})
})
