import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import hearingView from '../../tests/support/answers/governance.hearing_view.json'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import Assembly from '../src/desk/decisions/assembly/Assembly.vue'
import RecordForm from '../src/desk/decisions/consultation/RecordForm.vue'
import Hearing from '../src/desk/decisions/Hearing.vue'
import Vote from '../src/desk/decisions/Vote.vue'
import { places } from '../src/session/session'
import { assemblyView } from './assembly'
import { openAs } from './pages'
import { refusal } from './server'
import { waitFor } from './waiting'

beforeEach(() => {
  const grids = ['g1', 'g2', 'g3'].map(code => ({ code, name_zh: code, tier: 'grid', parent: 'c02' }))
  places.value = grids as typeof places.value
})
afterEach(() => vi.dynamicImportSettled())

const TOPICS = {
  '/topics/plain': { case_id: null },
  '/topics/raised': { case_id: 'open' },
  '/topics/secret': { case_id: 'closed' },
  '/cases/open': { grid: 'g2' },
  '/cases/closed': refusal(404, 'not_found'),
}

/** Each source of work, opened at its form. */
const SOURCES = {
  async assembly(id: string, topic_id: string) {
    const agenda = [{ ...assemblyView.agenda[0], point_id: id, topic_id }]
    const actions = [{ step: 'dispatch', only: [id] }]
    const answers = {
      [`/assemblies/${id}`]: { ...assemblyView, state: 'certified', agenda, work: [] },
      [`/assemblies/${id}/record`]: { members: [], signed_in: [], minutes: [], actions },
    }
    const shown = openAs('committee', Assembly, { assemblyId: id }, { ...TOPICS, ...answers })
    await shown.press('交办')
    return shown
  },
  async hearing(id: string, topic_id: string) {
    const state = 'report_published'
    const answers = {
      [`/hearings/${id}`]: { ...hearingView, state, topic_id },
      [`/hearings/${id}/actions`]: { state, steps: [], next: 'dispatch', actions: [{ step: 'dispatch' }] },
      [`/topics/${topic_id}/course`]: { proceedings: [], work: [] },
    }
    const shown = openAs('committee', Hearing, { hearingId: id }, { ...TOPICS, ...answers })
    await shown.press('添加一项')
    return shown
  },
  async smallHearing(id: string, topic_id: string, grids: string[]) {
    const record = { attended: 14, heard: '路灯不亮。', agreement: '' }
    const hearing = { ...record, small_hearing_id: id, topic_id, places: grids.map(grid => ({ grid })) }
    const shown = openAs('committee', RecordForm, { hearing }, TOPICS)
    await shown.press('添加一项')
    return shown
  },
  async vote(id: string, topic_id: string, grids: string[]) {
    const answers = {
      [`/votes/${id}`]: { ...voteView, place: 'c02', topic_id, concerned: grids.map(grid => ({ grid })) },
      [`/votes/${id}/actions`]: { next: 'certify', actions: [{ step: 'certify' }] },
    }
    const shown = openAs('committee', Vote, { voteId: id }, { ...TOPICS, ...answers })
    await shown.press('添加一项')
    return shown
  },
}
const gridIn = (page: Element) => page.querySelector<HTMLSelectElement>('fieldset select')?.value

test.each([
  ['assembly', 'raised', [], 'g2'],
  ['hearing', 'raised', [], 'g2'],
  ['smallHearing', 'raised', ['g1', 'g3'], 'g2'],
  ['smallHearing', 'raised', ['g3', 'g3'], 'g3'],
  ['vote', 'raised', [], 'g2'],
  ['vote', 'plain', ['g3'], 'g3'],
] as const)('the work of the %s on a %s topic about %o goes to %s', async (source, topic, grids, grid) => {
  const { page } = await SOURCES[source](crypto.randomUUID(), topic, [...grids])
  await waitFor(() => expect(gridIn(page)).toBe(grid))
})

test.each([
  ['assembly', 'plain', []],
  ['assembly', 'secret', []],
  ['hearing', 'plain', []],
  ['smallHearing', 'plain', ['g1', 'g3']],
  ['vote', 'plain', []],
] as const)('the form of the %s on a %s topic about %o asks where the work is', async (source, topic, grids) => {
  const { page, fill, says } = await SOURCES[source](crypto.randomUUID(), topic, [...grids])
  await fill('要办的事', '修好路灯。')
  page.querySelector('fieldset select')!.closest('form')!.dispatchEvent(new Event('submit'))
  await says('请选择网格')
  expect(gridIn(page)).toBe('')
})
