import { afterEach, expect, test, vi } from 'vitest'
import type { Component } from 'vue'
import hearingView from '../../tests/support/answers/governance.hearing_view.json'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import Objections from '../src/decisions/objections/Objections.vue'
import Assembly from '../src/desk/decisions/assembly/Assembly.vue'
import SmallMatter from '../src/desk/decisions/consultation/SmallMatter.vue'
import Attendance from '../src/desk/decisions/hearing/Attendance.vue'
import Assemblies from '../src/phone/decide/Assemblies.vue'
import Mandates from '../src/phone/decide/Mandates.vue'
import Participation from '../src/phone/topics/Participation.vue'
import { localDay } from '../src/time/calendar'
import { assemblyView } from './assembly'
import { openAs } from './pages'

afterEach(() => vi.dynamicImportSettled())

const at = (days: number) => `${localDay(days)}T23:59:00+08:00`
const enabledButtons = (page: Element) =>
  [...page.querySelectorAll('button:not([disabled])')].map(button => button.textContent.trim())

test.each([
  ['convened', [{ step: 'sign_in' }, { step: 'open', not_before: at(2) }], '起可以宣布开会', '宣布开会', false],
  ['convened', ['sign_in', 'open'].map(step => ({ step, not_before: at(2) })), '起可以宣布开会', '宣布开会', false],
  ['convened', [{ step: 'sign_in' }, { step: 'open' }], '人数已够', '宣布开会', true],
  ['published', [{ step: 'certify', lacks: [{ code: 'objections_open' }] }], '异议须全部答复', '确认结果', false],
  ['published', [{ step: 'certify' }], '此后可以确认结果', '确认结果', true],
])('a %s assembly offers only what the server allows (%#)', async (state, actions, text, button, isOffered) => {
  const id = crypto.randomUUID()
  const answers = {
    [`/assemblies/${id}`]: { ...assemblyView, state, certifiable_from: at(-1) },
    [`/assemblies/${id}/record`]: { members: [], signed_in: [], minutes: [], actions },
  }
  const { page, says } = openAs('committee', Assembly, { assemblyId: id }, answers)
  await says(text)
  expect(enabledButtons(page).includes(button)).toBe(isOffered)
})

const member = { registration_id: 'r', name: '王芳', seat: 1, capacity: 'interested', side: 'for', signed: null }
const objections = [{ objection_id: 'o', about: 'result', raised_at: at(-1) }]

/** For each step: a page in a state that has it, and the props with which the server allows these steps. */
const PAGES: [string, string, Component, (open_steps: string[]) => object][] = [
  [
    'check_in',
    '签到',
    Attendance,
    open_steps => ({
      hearing: { ...hearingView, state: 'check_in', open_steps },
      people: { all: [member], panel: [member] },
    }),
  ],
  [
    'withdraw',
    '取消报名',
    Participation,
    open_steps => ({
      hearing: { ...hearingView, state: 'registration', open_steps },
      registration: member,
      minutes: {},
    }),
  ],
  [
    'revoke_mandate',
    '撤回',
    Mandates,
    open_steps => ({
      vote: { ...voteView, vote_id: 'v', state: 'open', open_steps },
      own: [{ giver: 'g', giver_name: '王芳', holder_name: '李强' }],
    }),
  ],
  [
    'answer_objection',
    '答复异议',
    Objections,
    steps => ({
      vote: { ...voteView, vote_id: 'v', objections },
      workflow: { actions: steps.map(step => ({ step })) },
    }),
  ],
]

test.each(PAGES)('%s is offered only while the server allows it', async (step, label, component, buildProps) => {
  const answers = {
    '/votes/v/mandates': { items: [{ giver: '王芳', holder: '李强' }] },
    '/votes/v/objections': { items: [{ ...objections[0], text: '漏了王芳' }] },
  }
  for (const steps of [[step], []]) {
    const { page, unmount } = openAs('committee', component, buildProps(steps), answers)
    await vi.waitUntil(() => page.textContent)
    expect(enabledButtons(page).some(text => text.includes(label))).toBe(steps.length > 0)
    unmount()
  }
})

test('a resident can object to an assembly only while its result is on display', async () => {
  const items = [['object'], []].map((open_steps, index) => ({
    ...assemblyView,
    ...{ assembly_id: `a${index}`, state: 'published', open_steps },
  }))
  const { page, says } = openAs('resident', Assemblies, {}, { '/assemblies?community=c02&limit=20': { items } })
  await says(assemblyView.title)
  expect(page.querySelectorAll('form')).toHaveLength(1)
})

test.each([
  [0, true],
  [1, false],
])('a small hearing in %i days can be recorded: %s', (days, isOffered) => {
  const notice = { title: '养鸡', places: [], amendments: [], work: [], announced_at: at(-1) }
  const matter = { ...notice, small_hearing_id: 'h', state: 'announced', held_at: at(days) }
  const { page } = openAs('committee', SmallMatter, { id: 'h', matter })
  expect(enabledButtons(page).includes('记录结果')).toBe(isOffered)
})
