import { expect, test, vi } from 'vitest'
import { exportTable } from '../src/desk/workbook'
import ProposalForm from '../src/desk/tasks/ProposalForm.vue'
import ReportForm from '../src/desk/tasks/ReportForm.vue'
import { describeRequest } from '../src/desk/tasks/task'
import TaskCard from '../src/desk/tasks/TaskCard.vue'
import Tasks from '../src/desk/tasks/Tasks.vue'
import TaskStepForm from '../src/desk/tasks/TaskStepForm.vue'
import { communities } from '../src/district/names'
import { openAs } from './pages'
import { openPane } from './panes'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/workbook')
vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))

const aTask = (task_id: string) => ({
  task_id,
  text: `事项${task_id}`,
  due_on: '2099-01-01',
  funding_fen: 0,
  reports: [],
})

test('the task that a message names comes first', async () => {
  history.replaceState(null, '', '/desk/tasks#b')
  const { page } = openAs('department', Tasks, {}, { '/tasks/own': { items: [aTask('a'), aTask('b')] } })
  await waitFor(() => expect(page.querySelector('li.card:first-child[aria-current]')?.textContent).toContain('事项b'))
})

test.each([
  [{ min_age: 80 }, '80岁及以上'],
  [{ max_age: 6 }, '6岁及以下'],
  [{ min_age: 60, max_age: 79 }, '60至79岁'],
])('a request for people aged %o reads as a phrase', (people, ages) => {
  expect(describeRequest({ kind: 'list', people } as never)).toBe(`人数或名单：${ages}`)
})

test('a task with an unfinished check is reported as done only after a confirmation', async () => {
  const check = { total: 42, unvisited: 40, passed: 2, failed_by_question: [] }
  const task = { ...aTask('c'), canvass_id: 'v', request: { kind: 'check' } }
  const { page, posted, onDone } = openPane('clerk', ReportForm, { '/tasks/c/counts': { check } }, { task })
  const confirmation = await waitUntil(() => page.querySelector<HTMLInputElement>('[type=checkbox][required]'))
  expect(page.textContent).toContain('应排查42，还有40未排查')
  const submit = () => confirmation.form!.dispatchEvent(new Event('submit'))
  submit()
  await waitUntil(() => page.querySelector('[aria-invalid=true]'))
  expect(posted()).toEqual([])
  confirmation.click()
  submit()
  await waitFor(() => expect(onDone).toHaveBeenCalled())
})

test.each([
  ['dispute', '提出异议', 'dispute', { ground: 'off_list' }],
  ['rule', '保存', 'ruling', { ruling: 'withdrawn', corrects: false }],
  ['release', '提供名单', 'release', { columns: ['name'] }],
])('the step %s sends its reason', async (step, button, path, body) => {
  const task = { ...aTask(step), disputed_at: '2026-03-02T01:00:00Z', request: { kind: 'list' } }
  const { fill, press, posts } = openAs('clerk', TaskStepForm, { task, step, item: undefined })
  await fill('理由', '不是环境卫生工作')
  await press(button)
  await posts([`/tasks/${step}/${path}`, { ...body, reason: '不是环境卫生工作' }])
})

test('a department asks a community for a count, and gives its money in yuan', async () => {
  communities.value = [{ code: 'c02', name_zh: '段南沟' }] as typeof communities.value
  const { fill, tick, press, posts } = openAs('department', ProposalForm, {
    items: [{ code: 'help', name_zh: '协助' }],
  })
  await tick('人数或名单')
  const typed = { 社区: 'c02', 具体要求: '统计老年人数', 年龄从: '60', 完成期限: '2099-01-01', '经费（元）': '0.64' }
  for (const [label, value] of Object.entries(typed)) await fill(label, value)
  await press('保存')
  const request = { kind: 'list', wants_names: false, people: { min_age: 60 } }
  await posts(['/tasks', { community: 'c02', text: '统计老年人数', funding_fen: 64, request }])
})

test.each([
  [[], false],
  [[{ until: '2099-01-01T00:00:00Z' }], true],
  [[{ until: '2099-01-01T00:00:00Z', revoked_at: '2026-03-02T01:00:00Z' }], false],
])('with the releases %j, the department is offered the names: %s', (releases, isOffered) => {
  const task = { ...aTask('d'), releases: releases.map(each => ({ at: '2026-03-01T01:00:00Z', columns: [], ...each })) }
  expect(!!openAs('department', TaskCard, { task, item: undefined, forDistrict: false }).findButton('下载名单')).toBe(
    isOffered,
  )
})

test('a department saves the released names, the counts and a file of the report', async () => {
  communities.value = [{ code: 'c02', name_zh: '段南沟' }] as typeof communities.value
  const reports = [{ at: '2026-03-02T01:00:00Z', counts: { people: 2, households: 1 }, evidence: [{ media_id: 'm' }] }]
  const releases = [{ at: '2026-03-01T01:00:00Z', until: '2099-01-01T00:00:00Z', columns: ['name'] }]
  const task = { ...aTask('e'), community: 'c02', reports, releases }
  const answers = { '/tasks/e/names': { columns: ['name'], rows: [{ cells: ['王芳'] }, { cells: ['李强'] }] } }
  const { press, received } = openAs('department', TaskCard, { task, item: undefined, forDistrict: false }, answers)
  await press('下载名单')
  await waitFor(() => expect(exportTable).toHaveBeenLastCalledWith('段南沟', ['姓名'], [['王芳'], ['李强']]))
  await press('导出汇总数')
  expect(exportTable).toHaveBeenLastCalledWith('段南沟', ['社区', '人数', '户数'], [['段南沟', 2, 1]])
  const save = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  await press('附件1')
  await waitFor(() => expect(save.mock.contexts[0]).toHaveProperty('download', '附件1'))
  expect(received.map(({ path }) => path)).toContain('/tasks/e/media/m')
})
