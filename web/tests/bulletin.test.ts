import { expect, test } from 'vitest'
import { describeGrowth } from '../src/desk/cockpit/concerns'
import Bulletin from '../src/desk/report/Bulletin.vue'
import OwnResults from '../src/desk/report/OwnResults.vue'
import PeriodPicker from '../src/desk/report/PeriodPicker.vue'
import { bulletin, results, share, units, volume, type UnitRow } from './bulletins'
import { enter } from './controls'
import { openAs } from './pages'
import { json } from './server'

const WEIGHTS = { response: 10, on_time: 20, resolution: 35, overall_satisfaction: 35 }
const AT = '2026-04-03T02:00:00Z'
const CGJ = {
  code: 'CGJ',
  name: '城管局',
  group: 'bureaus',
  results: results(120, { on_time: share(92, 106) }),
} as UnitRow
const SMALL = { code: 'c02', name: '桥头社区', group: 'streets', results: results(7) } as UnitRow
const RANKED = { ...CGJ, rank: 1, score: '86.70' }
const SCORED = { weights: WEIGHTS, units: units([RANKED], [{ ...SMALL, few: true }]) }

function openMarch(role: string, given: object = {}, component: object = Bulletin) {
  history.replaceState(null, '', '#unit=month&since=2026-03-01&until=2026-04-01')
  const state = { shown: bulletin({ units: units([CGJ], [SMALL]), ...given }) }
  const answers = {
    '/figures/bulletin': () => json(state.shown),
    '/figures/own': () => json(state.shown),
    '/figures/assessment': { weights: state.shown.weights, offered: WEIGHTS },
  }
  return { state, ...openAs(role, component, {}, answers) }
}

const rowsOf = (page: Element) =>
  [...page.querySelectorAll('.units tr')].map(row => [...row.children].map(cell => cell.textContent.replace(/\s/g, '')))

test('without weights, units have rates with their counts but no ranks or scores', async () => {
  const { page, says } = openMarch('inspector')
  await says('城管局')
  expect(rowsOf(page)).toEqual([
    ['区直部门和企业', '承办量', '响应率', '按期办结率', '解决率', '满意率'],
    ['城管局', '120', '—', '86.7%92/106', '—', '—'],
    ['镇街和区直管社区', '承办量', '响应率', '按期办结率', '解决率', '满意率'],
    ['桥头社区', '7', '—', '—', '—', '—'],
    ['不计入承办单位的', '3', '—', '—', '—', '—'],
    ['全区合计', '130', '—', '—', '—', '—'],
  ])
})

test('with weights, a unit has a rank and a score, unless it has too few cases', async () => {
  const { page, says } = openMarch('inspector', SCORED)
  await says('城管局')
  const [head, first, , small] = rowsOf(page)
  expect([head![3], first![0], first![6]]).toEqual(['按期办结率20分', '1城管局', '86.70'])
  expect([small![0], small![6]]).toEqual(['—桥头社区', '不足10件，不排名'])
})

test.each([
  ['120', { figure: 'reported' }],
  ['86.7%', { figure: 'on_time' }],
  ['92', { figure: 'on_time', counts: 'true' }],
  ['106', { figure: 'on_time' }],
])('a unit’s %s opens its cases', async (text, filters) => {
  const link = await openMarch('inspector').find('.units a', text)
  const opened = Object.fromEntries(new URLSearchParams(link.getAttribute('href')!.split('#')[1]))
  expect(opened).toEqual({ scope: 'unit', group: 'CGJ', since: '2026-03-01', until: '2026-04-01', ...filters })
})

test('the numbers of one month do not stand under the name of another', async () => {
  const { page, says, server } = openMarch('inspector')
  await says('城管局')
  server.handler = () => new Promise(() => {})
  page.querySelector<HTMLElement>('[aria-label=上个月]')!.click()
  await says('正在')
  expect(page.querySelector('h2')!.textContent).toBe('2026年2月')
  expect(page.textContent).not.toContain('城管局')
})

test('the offered weights can be changed, and are sent only if they add up to 100', async () => {
  const { press, fill, says, posts } = openMarch('inspector')
  await press('设置分值')
  await fill('响应率', '15')
  await press('保存')
  await says('应为100分，现在是105分')
  await fill('按期办结率', '15')
  await press('保存')
  await posts(['/figures/weights', { weights: { ...WEIGHTS, response: 15, on_time: 15 } }])
})

test('weights can be removed', async () => {
  const { press, posts } = openMarch('inspector', SCORED)
  await press('修改分值')
  await press('清除分值，不再排名')
  await posts(['/figures/weights', { weights: null }])
})

test('a month is frozen, shows what has changed since, and is unfrozen', async () => {
  const { state, button, press, posts, says, find, page } = openMarch('inspector')
  await button('锁定该月')
  const changes = [{ ...CGJ, was: CGJ.results, now: { ...CGJ.results, on_time: share(93, 106) } }]
  state.shown = bulletin({ frozen_at: AT, freezes: [{ frozen: true, at: AT, by_name: '陈立新' }], changes })
  await press('锁定该月')
  await says('陈立新锁定')
  const fold = await find<HTMLDetailsElement>('details', '锁定后的变化')
  fold.open = true
  fold.dispatchEvent(new Event('toggle'))
  await says('按期办结率 86.7%（92/106） → 87.7%（93/106）')
  expect(page.textContent).not.toContain('120 →')
  state.shown = bulletin({ freezes: [{ frozen: false, at: AT, by_name: '陈立新' }] })
  await press('解除锁定')
  await press('恢复上次锁定的数字')
  const month = { month: '2026-03-01' }
  await posts(
    ['/figures/freezing', month],
    ['/figures/unfreezing', month],
    ['/figures/freezing', { ...month, as_before: true }],
  )
})

test('only an inspector is offered weights and freezing', async () => {
  const { page, says } = openMarch('archivist')
  await says('未锁定')
  expect(page.querySelectorAll('.page-rail button')).toHaveLength(0)
})

test('a unit sees its own row, and its rank among how many', async () => {
  const { page, says } = openMarch('department', { weights: WEIGHTS, row: RANKED, ranked: 8 }, OwnResults)
  await says('8个单位中列第1名')
  expect(rowsOf(page)[1]).toEqual(['1城管局', '120', '—', '86.7%92/106', '—', '—', '86.70'])
})

test.each([
  ['days', '2001-01-01', '最长366天'],
  ['week', '2026-04-02', '今天或以前'],
])('a period of %s from %s is refused with the reason', async (unit, day, reason) => {
  const modelValue = { unit, since: '2026-03-02', until: '2026-03-09' }
  const { page, says } = openAs('committee', PeriodPicker, { today: '2026-04-01', modelValue })
  await enter(page.querySelector('input')!, day)
  await says(reason)
})

test('the surest growth comes first, one case for many households counts, and chance is no news', () => {
  const categories = [
    volume('chance', 104, 100),
    volume('few', 3, 1),
    volume('fell', 0, 12),
    volume('grew', 150, 100),
    volume('wide', 1, 1, { households: 98, households_before: 1 }),
  ]
  const groups = describeGrowth(bulletin({ categories })).map(({ to }) => /group=(\w+)/.exec(to)![1])
  expect(groups).toEqual(['wide', 'grew'])
})
