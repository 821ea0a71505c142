import type { OrderView, TimelineEntry } from '../api/types'
import { inOneLanguage } from '../district/title'
import { t as forms } from '../steps/words'
import { formatFullDate, formatDateTime } from '../time/format'
import { SENTENCES } from '../words/stored'
import { words } from '../words/words'
import type { Names } from './names'
import { t } from './words'

/** One thing that happened to a case, in words. */
export interface Line {
  key: string
  at: string
  step: string
  title: string
  who: string
  /** What was chosen or decided. */
  facts: string[]
  /** What somebody wrote. */
  quotes: { label: string; text: string }[]
  link: { href: string; text: string } | null
  /** It arrived too late to count. */
  isUnused: boolean
}

type Detail = Record<string, string>
type Source = Pick<Line, 'key' | 'at' | 'step' | 'who' | 'isUnused'> & { detail: Detail }

/** The details that people wrote, in the order in which they are shown. */
const QUOTED = ['question', 'answer', 'text', 'reason', 'legal_basis', 'afar_reason', 'contact_note']

const choice = (field: string, value: string): string => forms.values[field]?.[value] ?? value

/** How the other details are told, in this order. One that is not listed is for programs. */
const FACTS: Record<string, (value: string, source: Source, names: Names) => string> = {
  automatic: () => t.facts.automatic,
  from_category: (code, { at }, names) => t.facts.fromCategory(names.category(code, at)),
  category: (code, { at }, names) => names.category(code, at),
  lead: (code, { at }, names) => t.facts.lead(names.department(code, at)),
  co_handlers: (codes, { at }, names) => t.facts.coHandlers(codes.split(',').map(code => names.department(code, at))),
  to: (code, { at }, names) => t.facts.to(names.department(code, at)),
  suggested: (code, { at }, names) => t.facts.suggested(names.department(code, at)),
  grid: (code, { at }, names) => names.place(code, at),
  refusal: code => choice('reason', code),
  lawful_channel: code => t.askInstead(choice('channel', code)),
  suspension: code => choice('reason', code),
  resolved: value => (value === 'true' ? words.solved : words.notSolved),
  score: score => scoreOf(Number(score)),
  channel: (code, { who }) => (t.channels[code] === who ? '' : (t.channels[code] ?? code)),
  guest: by => (by === 'phone' ? t.facts.guest : t.facts.guestWithoutPhone),
  window_code: () => t.facts.windowCode,
  contact_channel: (code, { detail }, names) =>
    code === 'no_answer'
      ? t.facts.notReached((names.moment ?? formatDateTime)(detail.contact_at!))
      : t.facts.contacted(choice('contact', code), (names.moment ?? formatDateTime)(detail.contact_at!)),
  in_danger: value => (value === 'true' ? t.facts.inDanger : t.facts.notInDanger),
  after_min: minutes => t.facts.unsignedFor(minutes),
  accused_role: role => t.roles[role] ?? role,
  accused_department: (code, { at }, names) => names.department(code, at),
  was_score: score => t.facts.wasScore(score),
  photo_reused: () => t.facts.photoReused,
  claimed_at: (at, _, names) => t.facts.claimed((names.moment ?? formatDateTime)(at)),
  accepted: value => (value === 'true' ? t.facts.timeAccepted : t.facts.timeRejected),
  removed: () => t.facts.fileRemoved,
  days: days => t.facts.days(days),
  due_at: (at, _, names) => words.dueBy((names.moment ?? formatDateTime)(at)),
  due_on: day => words.dueBy(formatFullDate(day)),
  review_on: day => t.facts.review(formatFullDate(day)),
}

/** Return a score with its own name, so that a low one never reads as praise. */
export const scoreOf = (score: number): string => t.facts.score(score, words.scores[score - 1] ?? '')

/** The steps of an order that the guidance centre takes; the department is the one that they concern. */
const OF_THE_CENTRE = /offered|recalled|extended|suspended|resumed|corrected|deny_|excuse_|supervis/
/** Those of them that a dispatcher always decides; the others can also follow from a rule. */
const DECIDED = /extended|suspended|deny_|excuse_/

function ofOrder(step: string, department: string, at: string, names: Names): { who: string; detail: Detail } {
  return OF_THE_CENTRE.test(step)
    ? { who: DECIDED.test(step) ? t.roles.dispatcher! : '', detail: { to: department } }
    : { who: names.department(department, at), detail: {} }
}

/** Return a role with a person's name, or only the name if that has the role in it. */
export const withName = (role: string, name = ''): string => (name.includes(role) ? name : `${role} ${name}`.trim())

/** Return who took a step: the department by its name, anybody else by their role. */
export function whoOf({ detail, role, at, step }: TimelineEntry, names: Names): string {
  if (!detail.department) return t.roles[role] ?? role
  return OF_THE_CENTRE.test(step) ? t.roles.dispatcher! : names.department(detail.department, at)
}

function fromTimeline(entry: TimelineEntry, names: Names): Source {
  const { position, at, step, late } = entry
  const { reason = '', channel = '', ...others } = entry.detail
  // The reason and the channel of a refusal are codes.
  const detail = step === 'refuse' ? { ...others, refusal: reason, lawful_channel: channel } : entry.detail
  const by = others.department ? ofOrder(step, others.department, at, names) : { who: whoOf(entry, names), detail: {} }
  return { key: `${position}`, at, step, isUnused: late, who: by.who, detail: { ...detail, ...by.detail } }
}

/** An offer that follows one of these directly is a redirect. */
const ENDINGS = ['work_order.returned', 'work_order.recalled']
const ASSIGNMENTS = ['classify', 'work_order.offered', 'unmerge', 'restore', ...ENDINGS]

/** Return the ids of the orders that came of a redirect, each with the number of that redirect in its cycle. */
export function redirectsIn(entries: TimelineEntry[]): Map<string, number> {
  const steps = entries.filter(({ step, late }) => !late && ASSIGNMENTS.includes(step))
  const offers = steps.filter(({ step, cycle }, index) => {
    const before = steps[index - 1]
    return step === 'work_order.offered' && !!before && before.cycle === cycle && ENDINGS.includes(before.step)
  })
  return new Map(
    offers.map(offer => [
      offer.detail.order_id!,
      offers.filter(({ cycle }) => cycle === offer.cycle).indexOf(offer) + 1,
    ]),
  )
}

const IN_TIMELINE: Record<string, string> = { complete: 'work_order.completed', redirect: 'work_order.offered' }

/** Return what was said about an order. Its end has the step by which the case's timeline knows it. */
function fromOrder(order: OrderView, names: Names): Source[] {
  const { ending, department, state } = order
  // The timeline tells where an order went, by the offer of the next one.
  const history = order.history?.filter(({ detail }) => !detail.to) ?? []
  const said = history.map(({ detail: { cause = '', ...detail }, ...entry }) => ({
    ...entry,
    step: IN_TIMELINE[entry.step] ?? entry.step,
    detail: { ...detail, suspension: cause } as Detail,
  }))
  if (ending) {
    const { at, text, legal_basis: basis, suggested } = ending
    const detail = { text: text ?? '', legal_basis: basis ?? '', suggested: suggested ?? '' }
    said.push({ at, step: `work_order.${state}`, department, detail })
  }
  return said.map(({ at, step, ...entry }, index) => {
    const by = ofOrder(step, entry.department, at, names)
    const detail = { ...entry.detail, ...by.detail, order_id: order.order_id }
    const who = withName(t.roles[entry.detail.role ?? ''] ?? by.who, entry.detail.name)
    return { key: `${order.order_id} ${index}`, at, step, isUnused: false, who, detail }
  })
}

function linkOf({ master_id: main, master = '', other_id: second, other = '', ...detail }: Detail): Line['link'] {
  if (detail.danger_id) return { href: `/cases/${detail.danger_id}`, text: t.laterDanger }
  if (main) return { href: `/cases/${main}`, text: t.master(master) }
  return second ? { href: `/cases/${second}`, text: t.splitWith(other) } : null
}

function lineOf(source: Source, names: Names): Line {
  const { detail, ...line } = source
  return {
    ...line,
    title: t.deeds[line.step] ?? t.orderDeeds[line.step] ?? line.step,
    facts: Object.entries(FACTS).flatMap(([name, tell]) => (detail[name] && tell(detail[name], source, names)) || []),
    quotes: QUOTED.flatMap(name =>
      detail[name] ? { label: t.quotes[name] ?? '', text: inOneLanguage(detail[name], SENTENCES) } : [],
    ),
    link: linkOf(detail),
  }
}

const hasRedirectReason = ({ history = [] }: OrderView): boolean =>
  history.some(({ step, detail }) => step === 'redirect' && !detail.to)

/** Return a case's story, oldest first: its timeline, with what was said about its orders. */
export function storyOf(entries: TimelineEntry[], orders: OrderView[], names: Names): Line[] {
  const sources = entries.map(entry => fromTimeline(entry, names))
  for (const said of orders.flatMap(order => fromOrder(order, names))) {
    const same = sources.find(({ step, detail }) => step === said.step && detail.order_id === said.detail.order_id)
    if (same && same.step.startsWith('work_order.')) same.detail = { ...same.detail, ...said.detail }
    else {
      const next = sources.findIndex(({ at }) => Date.parse(at) > Date.parse(said.at))
      sources.splice(next < 0 ? sources.length : next, 0, said)
    }
  }
  const redirected = new Set([
    ...redirectsIn(entries).keys(),
    // A department that has lost the case has no timeline.
    ...orders.filter(hasRedirectReason).map(order => order.order_id),
  ])
  return sources.map(source => {
    const line = lineOf(source, names)
    const isRedirect = source.step === 'work_order.offered' && redirected.has(source.detail.order_id!)
    return isRedirect ? { ...line, title: t.redirect, who: t.roles.dispatcher! } : line
  })
}

const SENT_BACK = ['fail_check', 'record_dissatisfied', 'reopen', 'resolution.adopted']
/** The steps whose words matter most to whoever acts next, by the state of the case. */
const DECISIVE: Record<string, string[]> = {
  classified: SENT_BACK,
  in_progress: SENT_BACK,
  suspended: SENT_BACK,
  awaiting_conference: SENT_BACK,
  answered: ['work_order.completed'],
  checked: ['work_order.completed'],
}

/** Return the line that explains where a case stands: why it was sent back, or the result that is to be judged. */
export const decisiveOf = (lines: Line[], state: string): Line | undefined =>
  lines.filter(({ step, isUnused }) => !isUnused && DECISIVE[state]?.includes(step)).pop()

/** Words that were added to a report, with the question that they answer, if any. */
export type Addition = Pick<Line, 'key' | 'at' | 'who'> & { question: string; text: string }

/** Return the answers and additions of a story: whoever goes to the place needs them as much as the report. */
export function addedOf(lines: Line[]): Addition[] {
  let asked = ''
  return lines.flatMap(({ key, at, who, step, quotes }) => {
    const text = quotes[quotes.length - 1]?.text ?? ''
    if (['ask_reporter', 'ask_by_department'].includes(step)) asked = text
    if (!text || !['answer_question', 'add_text'].includes(step)) return []
    return { key, at, who, question: step === 'add_text' ? '' : asked, text }
  })
}

/** Return what was added since the last result: a reporter who finds it wanting has often said why already. */
export function addedSinceResult(lines: Line[]): Addition[] {
  const result = decisiveOf(lines, 'answered')
  return result ? addedOf(lines.slice(lines.indexOf(result))).filter(({ question }) => !question) : []
}

/** Return the department's corrections of its last result. */
export function correctionsOfResult(lines: Line[]): Line[] {
  const result = decisiveOf(lines, 'answered')
  return result ? lines.slice(lines.indexOf(result)).filter(({ step }) => step === 'correct_result') : []
}
