import { IDBFactory } from 'fake-indexeddb'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { nextTick, type Component } from 'vue'
import { callAs } from '../src/api/call'
import { isOffline } from '../src/api/network'
import DiaryEntries from '../src/care/round/DiaryEntries.vue'
import PhoneCase from '../src/case/PhoneCase.vue'
import { entries, openOutbox } from '../src/outbox/outbox'
import Frame from '../src/phone/Frame.vue'
import Report from '../src/phone/Report.vue'
import Door from '../src/phone/residents/Door.vue'
import VisitLinks from '../src/phone/residents/VisitLinks.vue'
import CorrectionForm from '../src/phone/round/CorrectionForm.vue'
import ErrandForm from '../src/phone/round/ErrandForm.vue'
import { path } from '../src/router/router'
import { account } from '../src/session/session'
import type { Entry } from '../src/storage/store'
import { mount } from './pages'
import { fakeServer, json, offline, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/phone/prefetch', () => ({ prefetchDay() {} }))
vi.mock('../src/outbox/outbox', async original => ({
  ...(await original<object>()),
  connection: (await import('vue')).ref('unreachable'),
}))
vi.stubGlobal('indexedDB', new IDBFactory())

beforeEach(() => {
  account.value = { account_id: 'worker', roles: ['grid_worker'], grid: 'g2' } as typeof account.value
  fakeServer(offline)
})

function open(component: Component, props = {}) {
  const page = document.createElement('div')
  mount(page, component, props)
  const findButton = (label: string) =>
    [...page.querySelectorAll<HTMLElement>('button, summary')].find(each => each.textContent.trim() === label)
  return { page, findButton }
}

test('a visit does not offer the numbers without a network, and says so', () => {
  isOffline.value = true
  onTestFinished(() => void (isOffline.value = false))
  const { page, findButton } = open(VisitLinks, { household: 'h' })
  expect(findButton('住户和电话')).toBeUndefined()
  expect(findButton('报送变动')).toBeDefined()
  expect(page.textContent).toContain('走访可以照常记')
})

test('a door that cannot be read says what she can do, and can be tried again', async () => {
  const { page, findButton } = open(Door)
  await waitFor(() => expect(page.textContent).toContain('可以照常记走访'))
  fakeServer(() => json({ items: [], missing: [] }))
  findButton('再试一次')!.click()
  await waitFor(() => expect(page.textContent).toContain('这一户没有登记居民'))
})

test('the button of an opened correction takes the place of the bar until the form is closed', async () => {
  const { page, findButton } = open(CorrectionForm, { entry: { entry_id: 'e', household: null, heard: '暖气不热' } })
  findButton('更正')!.click()
  await waitFor(() => expect(page.querySelector('[data-in-front] .main')?.textContent).toContain('保存'))
  expect(document.documentElement.className).toContain('has-form-in-front')
  findButton('更正')!.click()
  await waitFor(() => expect(document.documentElement.className).not.toContain('has-form-in-front'))
})

test('an errand that is refused says what is needed', async () => {
  const { page } = open(ErrandForm)
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(page.textContent).toMatch(/请写同事的姓名.*请点“打印授权书”/s))
})

test('an entry that is edited offline has one notice above it', () => {
  history.replaceState({ key: 'k' }, '')
  entries.value = [{ key: 'k', state: 'refused', body: {}, attachments: [] } as unknown as Entry]
  onTestFinished(() => void (entries.value = []))
  const notices = [...open(Frame).page.querySelectorAll('.notice[role=status]')]
  expect(notices.map(each => each.textContent)).toEqual([expect.stringContaining('正在修改')])
})

function openCase(procedure: string, step: string) {
  const evidence = [{ media_id: 'm', kind: 'document', stage: 'report', url: '/m' }]
  fakeServer(({ path }) =>
    path.endsWith('/proceeding')
      ? refusal(503, 'unavailable')
      : json({ items: path.endsWith('/evidence') ? evidence : [], entries: [], grids: [] }),
  )
  const facts = { case_id: procedure, state: 'answered', text: '漏水', grid: '', reported_at: '2020-01-02T02:00:00Z' }
  return open(PhoneCase, { view: { ...facts, evidence, restriction: { procedure }, actions: [{ step }] } })
}

test('the follow-up of a mediation has no check form', async () => {
  const [mediation, repair] = [openCase('dispute', 'pass_check'), openCase('repair', 'pass_check')]
  await waitFor(() => expect(repair.page.textContent).toContain('现场处理好了吗'))
  expect(mediation.page.textContent).not.toContain('现场处理好了吗')
})

test('the confirmation of a step goes when the next one is begun', async () => {
  const { page, findButton } = openCase('repair', 'remove_evidence')
  await waitFor(() => findButton('删除')!.click())
  await waitFor(() => page.querySelector('form[data-in-front]')!.dispatchEvent(new Event('submit')))
  await waitFor(() => expect(page.querySelector('.told')!.textContent).toBe('已提交'))
  page.querySelector('.report')!.dispatchEvent(new Event('input', { bubbles: true }))
  await nextTick()
  expect(page.querySelector('.told')!.textContent).toBe('')
})

test('a correction says that it needs a network', async () => {
  isOffline.value = true
  onTestFinished(() => void (isOffline.value = false))
  const { page, findButton } = open(CorrectionForm, { entry: { entry_id: 'e', household: null, heard: '暖气不热' } })
  findButton('更正')!.click()
  await waitFor(() => expect(page.textContent).toContain('更正要联网'))
})

async function reportEntry(button: string, confidential: boolean) {
  const home = { code: 'h', grid: 'g2', building: 'b', name_zh: '1号楼101', name_en: '101' }
  const server = fakeServer(() => json({ items: [home], case_id: 'c' }))
  callAs('worker')
  await openOutbox('worker')
  const entry = { entry_id: 'e', at: '2026-03-02T01:00:00Z', household: 'h', heard: '楼道灯不亮', correctable: true }
  open(DiaryEntries, { items: [{ ...entry, confidential }] })
    .findButton(button)!
    .click()
  return server
}

test('an entry is reported later, by the form with its words and its home', async () => {
  await reportEntry('转为上报', false)
  await waitFor(() => expect(path.value).toBe('/reports/e'))
  const { page } = open(Report)
  await waitFor(() => expect(page.querySelector<HTMLInputElement>('#text')?.value).toBe('楼道灯不亮'))
  await waitFor(() => expect(page.querySelector('#place-row')?.textContent).toContain('1号楼101'))
})

test('a confidence is reported later in confidence, and never stands in the form', async () => {
  vi.stubGlobal('confirm', () => true)
  const { received } = await reportEntry('转为保密上报', true)
  await waitFor(() => expect(path.value).toBe('/records'))
  const sent = await waitUntil(() => received.find(each => each.path === '/cases'))
  expect(sent.body).toMatchObject({ text: '楼道灯不亮', confidential: true, household: 'h', address: '1号楼101' })
})
