import { expect, onTestFinished, test, vi } from 'vitest'
import { refreshAll } from '../src/api/query'
import Wall from '../src/desk/cockpit/wall/Wall.vue'
import { account } from '../src/session/session'
import { bulletin, results, share, units, type UnitRow } from './bulletins'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const at = new Date().toISOString()
const overview = {
  at,
  steps: [{ step: 1, cases: 41, late: 7, today: 0 }],
  communities: [],
  grids: [],
  months: [0, 12, 30].map((reported, index) => ({ since: `2026-0${index + 1}-01`, reported })),
  dangers: [{ case_id: 'd', kind: '燃气泄漏', community: null, since: at, certain: true, rescuer: 'GA' }],
}
const unit = (name: string, reported: number, given = {}) =>
  ({ code: name, name, results: results(reported, { on_time: share(19, 20) }), ...given }) as UnitRow
const place = (name: string, cases: number) => ({ name, cases, category: '供暖' })
const CURRENT = {
  units: units([unit('民政局', 20)], [unit('东风街道', 50)]),
  estates: [place('松园二区', 9)],
  villages: [place('桥头社区', 30), place('柳树湾村', 2)],
}
const FROZEN = {
  weights: {},
  units: units([1, 2, 3, 4, 5, 6].map(rank => unit(`第${rank}局`, 20, { rank, score: `9${9 - rank}.00` }))),
}

function show(assessment: object) {
  account.value = { roles: ['inspector'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const { received } = fakeServer(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://cell')
    const days = { since: searchParams.get('since'), until: searchParams.get('until') }
    const answers: Record<string, object> = {
      '/district': { code: '140303', name_zh: '矿区' },
      '/figures/overview': overview,
      '/figures/assessment': assessment,
      '/figures/bulletin': bulletin({ ...days, ...(days.since === '2025-12-01' ? FROZEN : CURRENT) }),
      '/incidents/public': { items: ['planned', 'open'].map(state => ({ state, title: `供热抢修${state}` })) },
      '/reference/outlines': { features: [] },
    }
    return json(answers[pathname] ?? { items: [] })
  })
  const page = document.createElement('div')
  mount(page, Wall)
  const text = () => page.textContent!.replace(/\s/g, '')
  return { page, text, asked: (start: string) => received.filter(({ path }) => path.startsWith(start)).length }
}

test('a district without scores sees its name, a running incident, a trend, its units’ rates and hot places', async () => {
  const { page, text } = show({ weights: null, frozen_months: ['2025-12-01'] })
  await waitFor(() =>
    expect(text()).toMatch(/^矿区群众诉求办理情况.*险情1件突发事件：供热抢修open有效诉求130件比上期多30件/),
  )
  expect(text()).toMatch(/当前在办41件其中超期7件各处在办件数.*每月诉求量2月12本月30/)
  expect(text()).toMatch(/东风街道95.0%—民政局95.0%.*近30天桥头社区供暖等30件松园二区供暖等9件柳树湾村供暖等2件$/)
  expect(text()).not.toMatch(/得分|燃气泄漏/)
  expect(page.querySelector('a, button')).toBeNull()
})

test('a district that scores sees the first five of its last frozen month', async () => {
  const { text } = show({ weights: {}, frozen_months: ['2025-12-01', '2025-11-01'] })
  await waitFor(() => expect(text()).toMatch(/区直部门和企业12月得分1第1局98.00.*5第5局94.00镇街/))
  expect(text()).not.toContain('各处在办件数')
})

test('the bulletin is read again by the clock, and not when a case changes', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const { text, asked } = show({ weights: null, frozen_months: [] })
  await waitFor(() => expect(text()).toMatch(/突发事件.*130件/))
  refreshAll()
  await waitFor(() => expect(asked('/incidents/public')).toBe(2))
  expect(asked('/figures/bulletin')).toBe(1)
  vi.advanceTimersByTime(330_000)
  await waitFor(() => expect(asked('/figures/bulletin')).toBe(2))
})
