import { expect, test } from 'vitest'
import PeriodPicker from '../src/desk/report/PeriodPicker.vue'
import Report from '../src/desk/report/Report.vue'
import { enter } from './controls'
import { openAs } from './pages'
import { fakeServer, json } from './server'

const AT = '2026-04-01T00:00:00Z'
const answerTo = (path: string) => {
  const { since, until } = Object.fromEntries(new URLSearchParams(path.split('?')[1]))
  const communities = [{ group: 'c02', reported: 4321, closed: 0, open: 0, late: 0 }]
  const groups = [{ scope: 'district', group: '*', figures: [{ figure: 'on_time', numerator: 7, denominator: 9 }] }]
  if (path.startsWith('/figures/workload')) return json({ since, until, at: AT, communities, departments: [] })
  if (path.startsWith('/figures/review')) return json({ since, until, at: AT, groups: [] })
  return json(path.startsWith('/figures') ? { since: '2026-01-01', until, groups } : { items: [] })
}

/** Show March, then February; answers to paths with `late` in them never come. */
async function goBackAMonth(late: string) {
  history.replaceState(null, '', '#unit=month&since=2026-04-01&until=2026-05-01')
  const { page, says } = openAs('committee', Report)
  const back = () => [...page.querySelectorAll('button')].find(each => each.textContent === '上个月')!.click()
  const server = fakeServer(({ path }) => answerTo(path))
  back()
  await says('4,321')
  await says('应答复9件，其中按期7件')
  server.handler = ({ path }) => (path.includes(late) ? new Promise(() => {}) : answerTo(path))
  back()
  await says('2月1日')
  return { page, says }
}

test('the numbers of one month do not stand under the name of another', async () => {
  const { page, says } = await goBackAMonth('/figures')
  expect(page.textContent).not.toContain('4,321')
  await says('正在')
})

test('nor do its rates, which come last', async () => {
  const { page, says } = await goBackAMonth('/figures?')
  await says('4,321')
  expect(page.textContent).not.toContain('应答复9件，其中按期7件')
})

test('the changes say which days they are compared with', async () => {
  const { page, says } = await goBackAMonth('nothing')
  await says('上期是2026年1月1日')
  expect(page.querySelector('.report section')!.textContent).toContain('上期是2026年1月1日')
})

test('a period of more than a year is refused with the limit', async () => {
  const modelValue = { unit: 'days', since: '2026-03-01', until: '2026-03-08' }
  const { page, says } = openAs('committee', PeriodPicker, { today: '2026-04-01', modelValue })
  const first = page.querySelector('input')!
  await enter(first, '2001-01-01')
  await says('最长366天')
})
