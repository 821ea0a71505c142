import { expect, test } from 'vitest'
import { ref } from 'vue'
import Updates from '../src/case/incident/Updates.vue'
import Log from '../src/desk/incidents/Log.vue'
import PrintedReport from '../src/desk/incidents/PrintedReport.vue'
import RollCallCard from '../src/desk/incidents/rollCall/RollCallCard.vue'
import Proposal from '../src/desk/incidents/running/Proposal.vue'
import Unjoined from '../src/desk/incidents/Unjoined.vue'
import { draftName, loadDraft } from '../src/forms/draftStorage'
import { places } from '../src/session/session'
import { openAs } from './pages'
import { AT } from './panes'
import { waitFor } from './waiting'

const NOTE = '电暖器在社区库房'
const view = {
  incident: { incident_id: 'i', title: '供热管破裂', state: 'open', places: [], starts_at: AT, latest: {} },
  counts: { reports: 1, households: 1 },
  log: [
    { kind: 'update', at: AT, text: '正在焊接' },
    { kind: 'note', at: AT, text: NOTE },
  ],
  dangers: [{ case_id: 'd', number: '140303-7', excerpt: '邻居烧炭中毒', text: '邻居烧炭中毒', state: 'classified' }],
  follow_ups: [],
  buildings: [],
  may_note: true,
}

test('the printed report has neither the notes of the staff nor the words of a danger', () => {
  const printed = openAs('dispatcher', PrintedReport, { view, rollCall: null }).page.textContent
  expect(printed).toMatch(/正在焊接.*140303-7/s)
  expect(printed).not.toMatch(/电暖器|烧炭/)
})

test('the night shift leaves a note for the morning', async () => {
  const { fill, press, posts } = openAs('dispatcher', Log, { view })
  await fill('交接记录', NOTE)
  await waitFor(async () => expect(JSON.stringify(await loadDraft(draftName('incident-note i')))).toContain(NOTE))
  await press('记下')
  await posts(['/incidents/i/notes', { text: NOTE }])
})

test('the reports nearby are added together', async () => {
  const items = ['a', 'b'].map(case_id => ({ case_id, excerpt: '屋里冷' }))
  const { press, posts } = openAs(
    'dispatcher',
    Unjoined,
    { id: 'i' },
    { '/incidents/i/reports?unjoined=true': { items } },
  )
  await press('全选')
  await press('并入此事件')
  await posts(['/cases/a/merge', { master: 'i' }], ['/cases/b/merge', { master: 'i' }])
})

test('a proposal counts its signed orders, and closing it by a slip loses nothing', async () => {
  places.value = [
    { code: 'c1', tier: 'community', name_zh: '桥头' },
    { code: 'g1', tier: 'grid', parent: 'c1', name_zh: '第一网格' },
  ] as typeof places.value
  const reports = [true, false].map((signed, id) => ({ case_id: `${id}`, grid: 'g1', community: 'c1', signed }))
  const proposal = { incident_id: 'p', category: '0303', lead: 'GRS', reports }
  const { press, fill, says, field, posts } = openAs('dispatcher', Proposal, { proposal })
  await press('查看并确认')
  await says('其中1件已签收')
  await fill('预计恢复时间', '2099-01-01T10:15')
  await press('关闭')
  await press('查看并确认')
  await waitFor(async () => expect((await field('预计恢复时间')).value).toBe('2099-01-01T10:15'))
  await press('确认并通知居民')
  await posts(['/incidents', { proposal: 'p', terms: { lead: 'GRS', places: ['g1'] } }])
})

test('the lead publishes its progress with a new estimate', async () => {
  const answers = { '/incidents/i/public': { ...view.incident, latest: { text: '正在抢修。' } } }
  const { press, fill, page, posts } = openAs('department', Updates, { id: 'i', isAnswered: false }, answers)
  await press('发布进展')
  await fill('告诉居民的话', '发现第二处漏点。')
  await fill('预计恢复时间', '2099-01-01T14:30')
  page.querySelector('form')!.requestSubmit()
  await posts(['/incidents/i/updates', { text: '发现第二处漏点。', estimate: expect.stringMatching(/T(14|06):30/) }])
})

test('the dispatcher starts a roll call, and looks up who has not been reached', async () => {
  const buildings = [{ code: 'b1', grid: 'g1', not_reached: 1, gone: 0 }]
  const query = { data: ref({ buildings }), error: ref(null), refresh: async () => {} }
  const answers = { '/incidents/i/roll-call/lookup': { items: [{ name: '张三', phone: '13900000001' }] } }
  const { press, says, posts } = openAs('dispatcher', RollCallCard, { incident: view.incident, query }, answers)
  await press('发起排查')
  await says('网格员已能看到')
  await press('查看名单')
  await says('13900000001')
  await posts(['/incidents/i/roll-call', undefined], ['/incidents/i/roll-call/lookup', { building: 'b1' }])
})

/** Open the steps of an incident that has resumed everywhere but in building 2. */
function openResumed() {
  const buildings = [1, 2, 3].map(at => ({ code: `b${at}`, tier: 'building', parent: 'g1', name_zh: `${at}号楼` }))
  places.value = [{ code: 'g1', tier: 'grid', parent: 'c1' }, ...buildings] as typeof places.value
  const area = { places: ['g1'], grids: ['g1'], restored: ['b2'], still_affected: ['b1', 'b3'] }
  const incident = { ...view.incident, ...area, incident_id: 'j', resumed_at: AT, latest: { text: '正在抢修。' } }
  return openAs('dispatcher', Updates, { id: 'j', isAnswered: false }, { '/incidents/j/public': incident })
}

test('one building is recorded as restored, and another as affected again', async () => {
  const { press, tick, sends } = openResumed()
  await press('登记恢复的楼栋')
  await tick('1号楼')
  await tick('2号楼')
  await press('发布并通知这些楼栋')
  await sends('/incidents/j/end', { restored: ['b1'], still_affected: ['b2'] })
})

test('a resumed incident asks for a new estimate, which keeps the last words', async () => {
  const { press, fill, submit, sends } = openResumed()
  await press('填写新的预计时间')
  await fill('预计恢复时间', '2099-01-01T14:30')
  await submit()
  await sends('/incidents/j/updates', { text: '正在抢修。', estimate: expect.stringMatching(/T(14|06):30/) })
})
