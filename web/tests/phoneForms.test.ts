import { IDBObjectStore } from 'fake-indexeddb'
import { expect, test, vi } from 'vitest'
import { h } from 'vue'
import { refreshAll } from '../src/api/query'
import OverLimitDangers from '../src/case/alarms/OverLimitDangers.vue'
import Panel from '../src/case/application/Panel.vue'
import Facts from '../src/case/Facts.vue'
import { createNames } from '../src/case/names'
import AddEvidence from '../src/case/steps/AddEvidence.vue'
import AskPlace from '../src/case/steps/AskPlace.vue'
import PhoneSteps from '../src/case/steps/PhoneSteps.vue'
import { enqueue, entries, flushOutbox } from '../src/outbox/outbox'
import Messages from '../src/pages/Messages.vue'
import Frame from '../src/phone/Frame.vue'
import OutboxEntries from '../src/phone/OutboxEntries.vue'
import { chooseFiles } from './controls'
import { allEntries } from '../src/storage/store'
import { AT, caseView, orderView, steps } from './panes'
import { openOnPhone } from './phone'
import { offline, refusal } from './server'
import { waitFor } from './waiting'

const aFile = vi.hoisted(() => (type: string) => ({ key: type, type, preview: '', bytes: new ArrayBuffer(1) }))
vi.mock('../src/media/photo', () => ({ prepareUpload: async () => aFile('image/jpeg') }))
vi.mock('../src/media/voice/recording', async () => {
  const { ref } = await import('vue')
  return {
    canRecord: () => true,
    useMicrophone: (add: (file: object) => void) => ({
      ...{ state: ref('idle'), secondsLeft: ref(9), error: ref('') },
      start: () => add(aFile('audio/webm')),
    }),
  }
})

const UPLOAD = { '/media': { media_id: 'm' } }

test('a photo follows a report', async () => {
  const form = await openOnPhone('resident', AddEvidence, { case: caseView() }, UPLOAD)
  const camera = await form.find('[type=file]')
  await chooseFiles(camera, new File([], 'lamp.jpg'))
  await form.press('发送')
  expect(await form.sent('/cases/c/evidence')).toEqual({ evidence: ['m'] })
})

test('the place of a danger can be spoken', async () => {
  const form = await openOnPhone('resident', AskPlace, { of: 'c', isMissing: true }, UPLOAD)
  await form.press('按住说话')
  await form.submit()
  expect(await form.sent('/additions')).toEqual({ text: '具体位置：请听录音。', evidence: ['m'] })
})

test('a waiting report that is deleted is never sent', async () => {
  vi.stubGlobal('confirm', () => true)
  const list = await openOnPhone('resident', () => h(OutboxEntries, { entries: entries.value }))
  list.server.handler = offline
  await enqueue({ kind: 'report', path: '/cases', title: '写错了', body: { text: '写错了', channel: 'app' } })
  await list.press('删除')
  await waitFor(() => expect(entries.value).toEqual([]))
})

test.each([
  ['2026-03-01T22:00:00Z', true],
  [AT, false],
])('a report says when it was written only if it has waited on the phone (%s)', async (occurred_at, isSaid) => {
  const view = caseView({ channel: 'app', occurred_at })
  const { page } = await openOnPhone('grid_worker', Facts, { view, subject: view, names: createNames(() => []) })
  expect(page.textContent.includes('填写于')).toBe(isSaid)
})

test('a refused applicant reads the way of appeal', async () => {
  const application = { item: { name: '高龄津贴', papers: [] } }
  const view = {
    case_id: 'c',
    actions: [],
    proceeding: { application, conclusion: { finding: 'refused', department: 'MZJ' } },
  }
  const panel = await openOnPhone('resident', Panel, { view, caseView: caseView({ mine: true }), order: undefined })
  await panel.says('申请行政复议')
})

test('a refused list says why, and not that the phone is offline', async () => {
  const list = await openOnPhone('resident', Messages)
  await list.find('[data-empty]')
  list.server.handler = () => refusal(429, 'too_many_requests')
  refreshAll()
  await list.says(/Title of too_many_requests.*这是/)
  expect(list.page.textContent).not.toContain('没有网络')
})

test('a flood of dangers is grouped with the unique one first, and a group is dismissed at once', async () => {
  const dangers = ['着火了1', '着火了2', '煤气味'].map((text, index) => ({ case_id: `c${index}`, text, grid: 'g' }))
  const list = await openOnPhone('dispatcher', OverLimitDangers, { dangers, nameOf: String })
  await list.says(/煤气味.*1件.*着火了1.*2件/s)
  ;(await list.find('li:last-child button', '不是危险')).click()
  await list.sent('/c1/danger/dismissal')
  expect(list.server.received.map(({ path }) => path.split('/')[2])).toEqual(['c0', 'c1'])
})

test('a full phone says that the page must stay open, and asks before it closes', async () => {
  const frame = await openOnPhone('resident', Frame)
  frame.server.handler = offline
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await enqueue({ kind: 'report', path: '/cases', title: '纸箱', body: { text: '纸箱', channel: 'app' } })
  await frame.find('[role=alert]', '不要关闭本页')
  expect(dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false)
})

test('an order is signed for and completed without a network, and both arrive in turn', async () => {
  const order = orderView({ state: 'offered', actions: steps('sign') })
  const form = await openOnPhone('department', PhoneSteps, { view: null, order, title: '路灯', modelValue: '' }, UPLOAD)
  const { handler } = form.server
  form.server.handler = offline
  await form.press('签收')
  await form.attach('[type=file]', new File([], 'lamp.jpg'))
  await form.find('.shot')
  await form.fill('#result', '换了灯泡')
  await form.tick('电话')
  await form.submit()
  await waitFor(() => expect(entries.value).toHaveLength(2))
  form.server.handler = handler
  await flushOutbox()
  expect(await form.sent('/completion')).toMatchObject({ text: '换了灯泡', evidence: ['m'] })
  expect(
    form
      .posted()
      .map(([path]) => path)
      .slice(-3),
  ).toEqual(['/department/orders/o/signature', '/media', '/department/orders/o/completion'])
})

test('the last trace of an anonymous report can be removed from the phone', async () => {
  const answers = { '/cases': { case_id: 'c', number: 'N1' } }
  const list = await openOnPhone('resident', () => h(OutboxEntries, { entries: entries.value }), {}, answers)
  await enqueue({
    kind: 'report',
    path: '/cases',
    title: '加盖',
    body: { text: '加盖', anonymous: true, channel: 'app' },
  })
  await list.press('从这部手机上删除')
  await waitFor(async () => expect(JSON.stringify(await allEntries())).not.toContain('N1'))
})
