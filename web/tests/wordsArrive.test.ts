// What is typed is sent, and what the server passes on is shown. `test_words_arrive.py` checks the way between.
import { expect, test, vi } from 'vitest'
import shown from '../../tests/support/shown_words.json'
import Case from '../src/case/Case.vue'
import NoteForm from '../src/case/NoteForm.vue'
import PhoneCase from '../src/case/PhoneCase.vue'
import CheckForm from '../src/case/steps/CheckForm.vue'
import ReporterForm from '../src/case/steps/ReporterForm.vue'
import ResidentCase from '../src/phone/case/ResidentCase.vue'
import { categories, places } from '../src/session/session'
import ActionForm from '../src/steps/ActionForm.vue'
import forms from '../src/steps/forms.json'
import type { FieldValue, FormSchema } from '../src/steps/schema'
import { chooseFiles } from './controls'
import { AT, caseView, orderView, steps } from './panes'
import { openOnPhone } from './phone'
import { waitFor } from './waiting'

vi.mock('../src/media/photo', () => ({
  prepareUpload: async () => ({ key: 'photo', type: 'image/jpeg', size: 1, preview: '', bytes: new ArrayBuffer(1) }),
}))
vi.mock('../src/place/geolocation', async original => ({
  ...(await original<object>()),
  currentPosition: async () => null,
}))

/** Each field has the server's value, and then the text that the page makes of it. */
type Fields = Record<string, (string | boolean)[]>
const valuesOf = (fields: Fields) => Object.fromEntries(Object.entries(fields).map(([name, [value]]) => [name, value]))
const named = (...codes: string[]) => codes.map(code => ({ code, name_zh: code, name_en: code }))

test.each([
  ['dispatcher', Case, [shown.case, shown.detail, shown.order_detail, shown.note]],
  ['grid_worker', PhoneCase, [shown.case, shown.detail, shown.order_detail, shown.note]],
  ['resident', ResidentCase, [{ text: shown.case.text }, shown.detail]],
])('the case’s page of a %s shows every field that is passed on', async (role, component, kinds) => {
  const detail = { ...valuesOf(shown.detail), master_id: 'main', contact_at: AT }
  const history = [{ at: AT, step: 'ask_suspension', department: 'CGJ', detail: valuesOf(shown.order_detail) }]
  places.value = named('grid-1', 'grid-2') as typeof places.value
  categories.value = named('category-1', 'category-2') as typeof categories.value
  const view = caseView({
    ...valuesOf(shown.case),
    community: 'c',
    state: 'classified',
    step: 2,
    mine: role === 'resident',
  })
  const { page } = await openOnPhone(
    role,
    component,
    { view },
    {
      '/cases/c/timeline': {
        entries: [{ position: 1, at: AT, step: shown.detail.step[0], role: 'dispatcher', detail }],
      },
      '/reference/departments': { items: named('lead-1', 'lead-2', 'CGJ', 'GDS', 'GSS', 'MZJ', 'ZJJ') },
      '/duty-phones': { phones: {} },
      '/cases/c/orders': { items: [orderView({ history })] },
      '/cases/c/notes': { items: [{ note_id: 'n', at: AT, to: 'colleague', ...valuesOf(shown.note) }] },
    },
  )
  const texts = kinds.flatMap(fields => Object.values<Fields[string]>(fields)).map(([, text]) => String(text))
  await waitFor(() => expect(texts.filter(text => !page.textContent.includes(text))).toEqual([]))
})

const CHOSEN: Record<string, FieldValue> = { number: 2, flag: true, day: '2099-01-01', departments: ['ZJJ'] }
const STEPS_OF_THE_LOOP = Object.entries(forms as Record<string, FormSchema>).filter(
  ([, { path, fields }]) =>
    /^\/(cases|orders|department)|\/items\//.test(path) && fields.some(({ kind }) => kind !== 'files'),
)

test.each(STEPS_OF_THE_LOOP)('the form of %s has all its fields, and sends them', async (step, { path, fields }) => {
  const asked = fields.filter(({ kind }) => !['files', 'media', 'moment', 'point'].includes(kind))
  const isTyped = (kind: string) => ['text', 'line'].includes(kind)
  const answers = asked.map(({ name, kind, values }) => [name, values?.[0] ?? CHOSEN[kind] ?? `写了${name}`] as const)
  const given = Object.fromEntries(answers.filter((_, index) => !isTyped(asked[index]!.kind)))
  const ids = { case_id: 'c', order_id: 'o', meeting_id: 'm', item_id: 'i', incident_id: null }
  const view = { ...ids, given, fixed: fields.some(({ name }) => name === 'media') ? { media: 'photo' } : {} }
  const role = step.endsWith('_check') ? 'grid_worker' : 'dispatcher'
  const form = await openOnPhone(
    role,
    ActionForm,
    { view, step },
    { '/cases/c': caseView(), '/media': { media_id: 'm' } },
  )
  // A check that passes needs a reason only against an objection, and a case has only one other way of handling.
  const notAsked = ['pass_check.reason', 'change_handling.written']
  const offered = answers.filter(([name]) => !notAsked.includes(`${step}.${name}`))
  for (const [name, value] of offered) {
    await form.find(`[data-field="${name}"]`)
    if (!(name in given)) await form.fill(`[data-field="${name}"] .input`, String(value))
  }
  await form.submit()
  const body = await form.sent(path.slice(path.lastIndexOf('/')))
  for (const [name, value] of offered) if (!path.includes(`{${name}}`)) expect(body).toHaveProperty(name, value)
})

test.each([
  ['answer_question', '', '/answer', 'text'],
  ['record_satisfied', '没有解决', '/visits/dissatisfied', 'reason'],
  ['reopen', '问题又出现了', '/reopening', 'reason'],
])('a reporter’s words go with %s', async (step, button, path, field) => {
  const form = await openOnPhone('resident', ReporterForm, { case: caseView({ actions: steps(step) }), lines: [] })
  if (button) await form.press(button)
  await form.fill('#said', '东门那盏')
  await form.submit()
  expect(await form.sent(path)).toHaveProperty(field, '东门那盏')
})

test.each([
  ['没有处理好', '#reason', '/checks/failed'],
  ['处理好了', '#why-pass', '/checks'],
])('a check that says %s sends its reason, and why it was made from afar', async (choice, field, path) => {
  const actions = [{ step: 'pass_check', needs: ['point', 'photo'] }]
  const lines = ['work_order.completed', 'add_text'].map(step => ({ step, at: AT, quotes: [{ text: '还黑着' }] }))
  const view = caseView({ point: { longitude_deg: 113.5, latitude_deg: 37.8 }, actions })
  const form = await openOnPhone('grid_worker', CheckForm, { case: view, lines }, { '/media': { media_id: 'm' } })
  const camera = await form.find('[type=file]')
  await chooseFiles(camera, new File([], 'lamp.jpg'))
  await form.find('.shot')
  ;(await form.find('.choice label', choice)).querySelector('input')!.click()
  await form.fill(field, '看过了')
  await form.fill('#afar', '位置标错了')
  await form.submit()
  expect(await form.sent(path)).toMatchObject({ reason: '看过了', afar_reason: '位置标错了', evidence: ['m'] })
})

test('a note goes to the colleague who is chosen', async () => {
  const items = [{ account_id: 'zhou', name: '周志强', roles: ['dispatcher'] }]
  const form = await openOnPhone('clerk', NoteForm, { caseId: 'c' }, { '/cases/c/colleagues': { items } })
  await form.fill('#note', '先问物业')
  ;(await form.find('#to')).click()
  ;(await form.find('[role=option]', '周志强')).click()
  await form.submit()
  expect(await form.sent('/notes')).toEqual({ text: '先问物业', to: 'zhou' })
})
