import { afterEach, expect, test, vi } from 'vitest'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import type { VoteView } from '../src/api/types'
import NoticeForm from '../src/decisions/notice/NoticeForm.vue'
import { openTargets } from '../src/decisions/objections/targets'
import { describeOutcome, resultRows, type Count } from '../src/decisions/result/wording'
import { correctionDefaults } from '../src/desk/decisions/defaults'
import Committee from '../src/elections/committee/Committee.vue'
import type { ElectionRecord } from '../src/elections/election'
import { electionStages, findProgress } from '../src/elections/progress'
import TakeOfficeForm from '../src/elections/TakeOfficeForm.vue'
import { takesOnlineBallots } from '../src/phone/decide/myVotes'
import { localDay } from '../src/time/calendar'
import { openAs } from './pages'
import { waitFor } from './waiting'

afterEach(() => vi.dynamicImportSettled())

const at = (days: number, time = '08:00') => `${localDay(days)}T${time}:00+08:00`
const vote = (changes: object) =>
  ({
    ...voteView,
    ...{ election_id: 'e', subject: 'election', candidates: [{ code: 'c01' }], objections: [], steps: [] },
    ...{ roll: { as_of: localDay(30), answered_at: at(-1) }, opens_at: null, closes_at: null },
    ...changes,
  }) as unknown as VoteView
const record = (election: object, ...votes: object[]) =>
  ({
    election: { stage: 'voting', next_round: null, ...election },
    rounds: votes.map(changes => ({ vote: vote(changes), boxes: 'boxes' in changes ? changes.boxes : [{}] })),
  }) as ElectionRecord
const upheld = (days: number, about = 'roll') => ({ objections: [{ about, upheld: true, answered_at: at(days) }] })
const published = { state: 'published', published_at: at(-1) }

test.each([
  ['call', record({ stage: 'preparing' })],
  ['call', record({ stage: 'preparing' }, { state: 'voided' })],
  ['request_roll', record({}, { state: 'roll_requested', roll: { fault: 'count' } })],
  ['request_roll', record({}, { state: 'roll_published', ...upheld(0) })],
  ['freeze_roll', record({}, { state: 'roll_published', ...upheld(-2) })],
  ['nominate', record({}, { state: 'roll_frozen', candidates: [] })],
  ['plan_boxes', record({}, { state: 'roll_frozen', boxes: [] })],
  ['repetition', record({ stage: 'preparing', next_round: 'repetition' }, { state: 'failed_quorum' })],
  ['run_off', record({ next_round: 'run_off' }, published)],
  ['recount', record({ next_round: 'run_off' }, { ...published, ...upheld(0, 'result') })],
  ['recount', record({}, { ...published, ...upheld(0, 'result') }, { state: 'roll_frozen' })],
  ['certify', record({}, { ...published, ...upheld(-2, 'result') })],
  ['certify', record({}, { ...published, ...upheld(0, 'conduct') })],
  ['give_notice', record({}, published, { state: 'roll_frozen' })],
  ['take_office', record({ stage: 'decided', winners: [{}] }, { state: 'certified' })],
  ['call', record({ stage: 'decided', winners: [] }, { state: 'certified' })],
  [undefined, record({ stage: 'called_off' })],
])('the next step of an election is %s (%#)', (step, election) => {
  expect(findProgress(election)?.step).toBe(step)
})

test('the first round is certified before its run-off', () => {
  const election = record({}, published, published)
  expect(findProgress(election)!.round).toBe(election.rounds[0])
})

test('a run-off is contested until the district has answered', () => {
  const isContested = (answered_at: string | null) =>
    findProgress(record({ next_round: 'run_off' }, { ...published, objections: [{ about: 'conduct', answered_at }] }))!
      .isContested
  expect([isContested(null), isContested(at(0))]).toEqual([true, false])
})

test('having no close relatives is told apart from not having declared', async () => {
  const seats = [true, false].map(has_declared => ({ person_id: `${has_declared}`, has_declared, relatives: [] }))
  const { says } = openAs('committee', Committee, { election: { presides: true, seats, members: [], rounds: [] } })
  await says('已申报：无近亲属')
  await says('尚未申报近亲属')
})

test('the winners take office only after a confirmation', async () => {
  const confirm = vi.fn().mockReturnValueOnce(false).mockReturnValue(true)
  vi.stubGlobal('confirm', confirm)
  const { page, bodies } = openAs('committee', TakeOfficeForm, { electionId: 'e' }, { '/elections/e/office': {} })
  await waitFor(() => {
    page.querySelector('form')!.dispatchEvent(new Event('submit'))
    expect(confirm).toHaveBeenCalledTimes(2)
  })
  await waitFor(() => expect(bodies()).toHaveLength(1))
})

test('the timetable has no final result while a run-off is due', () => {
  const stages = electionStages(record({ next_round: 'run_off' }, published))
  expect(stages.slice(-4).map(({ stage, at }) => [stage, at])).toEqual(
    ['run_off', 'result', 'certified', 'office'].map(name => [`election.${name}`, '']),
  )
})

test.each([
  [{ state: 'roll_published', published_at: null, open_steps: ['object'] }, ['roll', 'conduct']],
  [{ state: 'noticed', published_at: null }, ['conduct']],
  [{ ...published, open_steps: ['object'] }, ['result', 'conduct']],
  [{ ...published, election_id: null, open_steps: ['object'] }, ['result']],
  [{ ...published, election_id: null }, []],
  [{ state: 'certified' }, []],
])('in %o residents can object to %o', (changes, targets) => {
  expect(openTargets(vote(changes))).toEqual(targets)
})

test('a phone votes beside ballot boxes only until online voting ends', () => {
  const takes = (changes: object) => takesOnlineBallots(vote(changes), Date.parse(at(0)))
  expect(takes({ polls_open_at: null })).toBe(true)
  expect(takes({ polls_open_at: at(2), online_until: at(1) })).toBe(true)
  expect(takes({ polls_open_at: at(2), online_until: at(-1) })).toBe(false)
  expect(takes({ polls_open_at: at(-1), online_until: null })).toBe(false)
})

test.each([
  ['on paper, on election day', 20, false, { opens_at: at(30), closes_at: at(30, '17:00') }],
  [
    'on the first lawful morning once that day is too near',
    40,
    false,
    { opens_at: at(41), closes_at: at(41, '17:00') },
  ],
  [
    'online until two full days before, if that is asked for',
    20,
    true,
    { opens_at: at(25), online_until: at(27, '20:00'), polls_open_at: at(30), closes_at: at(30, '17:00') },
  ],
  [
    'on a later day, if election day leaves no time to vote online',
    27,
    true,
    { opens_at: at(28), online_until: at(30, '20:00'), polls_open_at: at(33), closes_at: at(33, '17:00') },
  ],
])('a notice proposes voting %s', async (_, earliestDay, isOnline, times) => {
  const props = {
    vote: vote({ vote_id: `v${earliestDay}${isOnline}`, state: 'roll_frozen' }),
    earliest: at(earliestDay, '10:00'),
  }
  const { page, bodies } = openAs('committee', NoticeForm, props)
  if (isOnline)
    Object.assign(page.querySelector('[type=checkbox]')!, { checked: true }).dispatchEvent(new Event('change'))
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(bodies()).toEqual([{ ...times, confirmed: false }]))
})

test('a roll that is made again keeps the day of the election', () => {
  expect(correctionDefaults('request_roll', vote({}))).toEqual({ as_of: localDay(30) })
})

test('a winner who has withdrawn is not announced as elected', () => {
  const vacated = vote({
    candidates: [
      { code: 'c01', name: '王桂兰', withdrawn: true },
      { code: 'c02', name: '张敏' },
    ],
    elected: { elected: ['c01', 'c02'], tied: [] },
    totals: { options: { c01: 9, c02: 8 } },
    outcome: { valid: true },
  }) as VoteView & Count
  expect(describeOutcome(vacated, vacated)).toBe('张敏当选；王桂兰已退出，名额空缺')
  expect(resultRows(vacated, vacated).map(({ mark }) => mark)).toEqual(['已退出', '当选'])
})
