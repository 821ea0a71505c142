import { expect, test } from 'vitest'
import CaseRows from '../src/phone/CaseRows.vue'
import { localDay } from '../src/time/calendar'
import { mount } from './pages'

const TOMORROW = `${localDay(1)}T17:00:00+08:00`
const CASE = { case_id: 'c', mine: true, excerpt: '灯不亮了', reported_at: '2020-01-02T02:00:00Z', step: 3 }

function showRow(fields: object) {
  const page = document.createElement('div')
  const names = { ZJJ: { zh: '住建局', en: 'Housing' } }
  mount(page, CaseRows, { page: { items: [{ ...CASE, lead: 'ZJJ', due_at: TOMORROW, ...fields }], names } })
  const textOf = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent.trim())
  return { title: textOf('.title')[0], facts: textOf('.facts > *') }
}

test.each([
  [{ state: 'reported', waits_for: 'dispatcher' }, ['区指导中心在安排', '明天17:00前']],
  [{ state: 'in_progress' }, ['住建局在办', '明天17:00前']],
  [{ state: 'in_progress', due_at: '2020-01-03T02:00:00Z' }, ['住建局在办', '已超期']],
  [{ state: 'in_progress', asks_you: true }, ['请您回答']],
  [{ state: 'classified', waits_for: 'dispatcher' }, ['区指导中心在安排', '明天17:00前']],
  [{ state: 'answered', waits_for: 'grid_worker' }, ['等网格员核查', '明天17:00前']],
  [{ state: 'checked', waits_for: 'clerk' }, ['请您确认']],
  [{ state: 'archived', step: 6 }, ['已结案', '2020年1月2日']],
])('her row says who acts and by when: %j', (fields, facts) => {
  expect(showRow(fields)).toEqual({ title: '灯不亮了', facts })
})

test.each([
  [{ picture: 'p' }, '拍照上报：2020年1月2日'],
  [{ danger: true }, '紧急求助：2020年1月2日'],
  [{}, '语音上报：2020年1月2日'],
  [{ mine: false }, '一件未分类的上报'],
])('a report without words has a title: %j', (fields, title) => {
  expect(showRow({ state: 'reported', excerpt: '', ...fields }).title).toBe(title)
})
