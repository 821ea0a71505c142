import { expect, onTestFinished, test } from 'vitest'
import type { PlaceView } from '../src/api/types'
import Objections from '../src/case/incident/Objections.vue'
import Restoration from '../src/case/incident/Restoration.vue'
import RollCallWarning from '../src/case/incident/RollCallWarning.vue'
import { factsOf } from '../src/desk/inbox/rows'
import RollCallCard from '../src/desk/incidents/rollCall/RollCallCard.vue'
import IncidentTable from '../src/desk/report/IncidentTable.vue'
import { communities, nameOfCode } from '../src/district/names'
import { formatArea } from '../src/incident/area'
import { account, places } from '../src/session/session'
import { within } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { inHours, lateTodo, todo } from './todos'
import { waitFor } from './waiting'
import { defineComponent, h, ref } from 'vue'

const place = (code: string, tier: string, parent: string | null, name: string) =>
  ({ code, tier, parent, name_zh: name, name_en: name }) as PlaceView
const COMMUNITIES = [place('c1', 'community', null, '康乐社区'), place('c2', 'community', null, '朝阳社区')]
const AREA = ['b1', 'b2', 'c2']
const NAMED = '康乐社区 1号楼、2号楼 · 朝阳社区'
const INCIDENT = { incident_id: 'i', state: 'ended', title: '停暖', places: AREA, lead: 'A' }
const OF_JANUARY = { ...INCIDENT, starts_at: '2026-01-05T00:00:00Z', ended_at: '2026-01-06T00:00:00Z' }

function serve(answers: Record<string, object | null>) {
  communities.value = COMMUNITIES
  places.value = [
    place('g1', 'grid', 'c1', '第1网格'),
    place('b1', 'building', 'g1', '1号楼'),
    place('b2', 'building', 'g1', '2号楼'),
  ]
  onTestFinished(() => void (places.value = []))
  fakeServer(({ path }) => {
    const answer = { '/reference/places': { items: COMMUNITIES }, ...answers }[path.split('?')[0]!]
    return answer === null ? refusal(403, 'forbidden') : json(answer ?? { items: [] })
  })
}

function showReport(): HTMLElement {
  const page = document.createElement('div')
  mount(
    page,
    defineComponent({ render: () => h(IncidentTable, { period: { since: '2026-03-02', until: '2026-03-09' } }) }),
  )
  return page
}

test('an area names its buildings, and a community only if all of it is affected', () => {
  serve({})
  expect(formatArea(AREA, nameOfCode)).toBe(NAMED)
  expect(formatArea(['g1'], nameOfCode)).toBe('康乐社区 第1网格')
  expect(formatArea(AREA, nameOfCode, 1)).toBe('康乐社区 1号楼等3处')
})

test('the order of an incident is listed with the whole area, not with its first grid', async () => {
  serve({ '/incidents/i/public': INCIDENT })
  const row = todo('i', 'order', { case_id: 'i', grid: 'g1', state: 'signed', is_incident: true })
  await waitFor(() => expect(factsOf(row, {})).toContain(NAMED))
})

test('the weekly report names an old incident while people are not reached, and what else is overdue', async () => {
  serve({
    '/incidents': { items: [OF_JANUARY, { ...OF_JANUARY, incident_id: 'done', title: '已办完' }] },
    '/incidents/roll-calls': { unreached: [{ incident_id: 'i', community: 'c2', people: 287, due_at: inHours(-140) }] },
    '/desks/todos': { items: [lateTodo('多户停水', 'incident_proposal')] },
  })
  const page = showReport()
  await waitFor(() => expect(page.textContent).toMatch(/多户停水.*待确认事件.*停暖.*朝阳社区287人未联系上 · 超期5天/))
  expect(page.textContent).toContain(NAMED)
  expect(page.textContent).not.toContain('已办完')
})

test('the weekly report names those never reached, until the week in which their roll call was ended', async () => {
  const closed = (incident_id: string, closed_at: string) => ({ incident_id, community: 'c2', people: 149, closed_at })
  serve({
    '/incidents': { items: [OF_JANUARY, { ...OF_JANUARY, incident_id: 'old', title: '已办完' }] },
    '/incidents/roll-calls': {
      never_reached: [closed('i', '2026-03-03T00:00:00Z'), closed('old', '2026-02-03T00:00:00Z')],
    },
  })
  const page = showReport()
  await waitFor(() => expect(page.textContent).toMatch(/朝阳社区149人未联系上 · .*结束排查/))
  expect(page.textContent).not.toContain('已办完')
})

test('the dispatcher ends a roll call with a reason, and sees the number of the to-do', async () => {
  serve({})
  const counts = { reached: 0, needs_help: 0, not_reached: 5, not_home: 1, refused: 1, gone: 0 }
  const rollCall = {
    started_at: inHours(-9),
    buildings: [{ code: 'b1', grid: 'g1', ...counts }],
    unlisted_buildings: ['b2'],
  }
  const query = { data: ref(rollCall), error: ref(null), loading: ref(false), refresh: () => Promise.resolve() }
  const page = document.body.appendChild(document.createElement('div'))
  const incident = { ...INCIDENT, communities: [] }
  account.value = { account_id: 'a1', roles: ['dispatcher'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  mount(page, defineComponent({ render: () => h(RollCallCard, { incident, query } as never) }))
  await waitFor(() => expect(page.textContent).toContain('有1处没有人列入名单'))
  expect(page.textContent).not.toContain('2号楼')
  await within(page).press('结束排查')
  await waitFor(() => expect(document.body.textContent).toMatch(/还有4人未联系上.*结束的原因/))
  expect(factsOf(todo('i', 'roll_call', { count: 4, not_home: 1 }), {})).toContain('1人敲门没人在')
})

test('the weekly report says when it cannot read the roll calls', async () => {
  serve({ '/incidents/roll-calls': null })
  const page = showReport()
  await waitFor(() => expect(page.textContent).toContain('此表可能不全'))
})

test('before the end, the dispatcher reads of supplies and of homes that still wait for help', async () => {
  const buildings = [{ not_reached: 0, needs_help: 0, needs_supplies: 1 }]
  serve({
    '/incidents/i/roll-call': { started_at: inHours(-1), buildings },
    '/incidents/i': { help_requests: [{ due_at: inHours(-1) }, { due_at: null }] },
  })
  const page = document.createElement('div')
  mount(page, RollCallWarning, { id: 'i' })
  await waitFor(() => expect(page.textContent).toMatch(/^1户求助还没处理.*1人登记了缺物资/))
})

test('the order of a resumed incident has the words of the homes that joined it again', async () => {
  const home = (state: string, text: string) => ({ case_id: text, state, additions: [{ text, at: inHours(-1) }] })
  serve({ '/incidents/j': { follow_ups: [home('merged', '还是凉的'), home('in_progress', '另有工单')] } })
  const page = document.createElement('div')
  mount(page, Objections, { id: 'j' })
  await waitFor(() => expect(page.textContent).toContain('还是凉的'))
  expect(page.textContent).not.toContain('另有工单')
})

test('ticking the last building before the order is completed names the next step, and offers no end', async () => {
  serve({})
  const page = document.createElement('div')
  const incident = { ...INCIDENT, state: 'open', places: ['b1'], grids: ['g1'], communities: ['c1'] }
  mount(page, Restoration, { incident, isAnswered: false })
  await waitFor(() => expect(page.querySelector('[type=checkbox]')).not.toBeNull())
  page.querySelector<HTMLInputElement>('[type=checkbox]')!.checked = true
  page.querySelector('[type=checkbox]')!.dispatchEvent(new Event('change'))
  await waitFor(() => expect(page.textContent).toContain('请主办单位办结工单'))
  expect(page.textContent).not.toContain('结束并逐户询问')
})
