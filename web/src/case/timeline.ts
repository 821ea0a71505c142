import type { OrderView, TimelineEntry } from '../api/types'
import type { OfProcedure } from '../district/procedures/procedureOf'
import { stepWordsOf } from '../district/procedures/steps/words'
import { inOneLanguage } from '../district/title'
import { t as valueWords } from '../steps/values/words'
import { formatFullDate, formatDateTime } from '../time/format'
import { SENTENCES } from '../words/stored'
import { words } from '../words/words'
import { t as absenceWords } from './absence/words'
import type { Names } from './names'
import { wayWords } from './way/words'
import { t } from './words'

/** One timeline event, formatted for display. */
export interface TimelineLine {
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
type RawEvent = Pick<TimelineLine, 'key' | 'at' | 'step' | 'who' | 'isUnused'> & { detail: Detail }

/** The details that people wrote, in the order in which they are shown. */
const QUOTED_DETAILS = ['question', 'answer', 'facts', 'text', 'reason', 'legal_basis', 'afar_reason', 'contact_note']

const formatMoment = (names: Names, at: string): string => names.moment?.(at) ?? formatDateTime(at)
const choiceLabel = (field: string, value: string): string => valueWords.values[field]?.[value] ?? value

export const describeContact = (channel: string, when: string): string =>
  channel === 'no_answer' ? t.facts.notReached(when) : t.facts.contacted(choiceLabel('contact', channel), when)

/** Formatters for the other details, in display order. Unlisted details are not shown. */
const FACT_FORMATTERS: Record<string, (value: string, event: RawEvent, names: Names) => string> = {
  automatic: () => t.facts.automatic,
  written: value => (value === 'true' ? wayWords.written : wayWords.onSite),
  from_category: (code, { at }, names) => t.facts.fromCategory(names.category(code, at)),
  category: (code, { at }, names) => names.category(code, at),
  taken_from: (code, { at }, names) => t.facts.takenFrom(names.department(code, at)),
  lead: (code, { at }, names) => t.facts.lead(names.department(code, at)),
  co_handlers: (codes, { at }, names) => t.facts.coHandlers(codes.split(',').map(code => names.department(code, at))),
  to: (code, { at }, names) => t.facts.to(names.department(code, at)),
  suggested: (code, { at }, names) => t.facts.suggested(names.department(code, at)),
  instructed_by: who => t.facts.instructedBy(who),
  grid: (code, { at }, names) => names.place(code, at),
  moved_with: cause => absenceWords.movedWith[cause] ?? '',
  absence: (cause, { detail }) => absenceWords.describe(detail.absent_part!, cause),
  alarm_news: news => absenceWords.alarmNews[news] ?? '',
  alarm_news_by: role => absenceWords.alarmNewsBy[role] ?? '',
  absence_noted: () => absenceWords.decidedKnowing,
  refusal: code => choiceLabel('reason', code),
  lawful_channel: code => t.askInstead(choiceLabel('channel', code)),
  suspension: code => choiceLabel('reason', code),
  resolved: value => (value === 'true' ? words.solved : words.notSolved),
  score: score => formatScore(Number(score)),
  channel: (code, { who }) => (t.channels[code] === who ? '' : (t.channels[code] ?? code)),
  guest: by => (by === 'phone' ? t.facts.guest : t.facts.guestWithoutPhone),
  window_code: () => t.facts.windowCode,
  contact_channel: (code, { detail }, names) => describeContact(code, formatMoment(names, detail.contact_at!)),
  in_danger: value => (value === 'true' ? t.facts.inDanger : t.facts.notInDanger),
  after_min: minutes => t.facts.unsignedFor(minutes),
  accused_role: role => t.roles[role] ?? role,
  accused_department: (code, { at }, names) => names.department(code, at),
  answer_by: day => t.facts.answerBy(formatFullDate(day)),
  leader_post: post => t.facts.leader(post),
  from_dispute: value => (value === 'true' ? t.facts.fromDispute : t.facts.notFromDispute),
  review_asked: () => t.facts.reviewAsked,
  was_score: score => t.facts.wasScore(score),
  photo_reused: () => t.facts.photoReused,
  claimed_at: (at, _, names) => t.facts.claimed(formatMoment(names, at)),
  accepted: value => (value === 'true' ? t.facts.timeAccepted : t.facts.timeRejected),
  removed: () => t.facts.fileRemoved,
  consenting: (count, { detail }) => t.facts.consenting(count, detail.parties!),
  met_on: day => formatFullDate(day),
  days: days => t.facts.days(days),
  due_at: (at, _, names) => words.dueBy(formatMoment(names, at)),
  due_on: day => words.dueBy(formatFullDate(day)),
  review_on: day => t.facts.review(formatFullDate(day)),
}

/** Format a score with its label, so that a low one is not mistaken for praise. */
export const formatScore = (score: number): string => t.facts.score(score, words.scores[score - 1] ?? '')

/** Order steps taken by the guidance centre. Their `department` is the target, not the actor. */
const CENTRE_STEPS = /offered|recalled|extended|suspended|resumed|corrected|deny_|excuse_|supervis/
/** The centre's steps that a dispatcher always takes. The others can be automatic. */
const DISPATCHER_STEPS = /extended|suspended|deny_|excuse_/

/** Return who took an order's step. For a step of the centre, `detail.to` names the department that it concerns. */
function orderStepActor(step: string, department: string, at: string, names: Names): { who: string; detail: Detail } {
  return CENTRE_STEPS.test(step)
    ? { who: DISPATCHER_STEPS.test(step) ? t.roles.dispatcher! : '', detail: { to: department } }
    : { who: names.department(department, at), detail: {} }
}

/** Return a role with a person's name, or only the name if that has the role in it. */
export const formatRoleAndName = (role: string, name = ''): string =>
  name.includes(role) ? name : `${role} ${name}`.trim()

/** Return who took a step: the department by its name, anybody else by their role. */
export function actorName({ detail, role, at, step }: TimelineEntry, names: Names): string {
  if (!detail.department) return t.roles[role] ?? role
  return CENTRE_STEPS.test(step) ? t.roles.dispatcher! : names.department(detail.department, at)
}

function timelineEvent(entry: TimelineEntry, names: Names): RawEvent {
  const { position, at, step, late } = entry
  const { reason = '', channel = '', ...others } = entry.detail
  // The reason and the channel of a refusal are codes.
  const detail = step === 'refuse' ? { ...others, refusal: reason, lawful_channel: channel } : entry.detail
  const by = others.department
    ? orderStepActor(step, others.department, at, names)
    : { who: actorName(entry, names), detail: {} }
  return { key: `${position}`, at, step, isUnused: late, who: by.who, detail: { ...detail, ...by.detail } }
}

/** The steps that end an order unfinished. An offer that directly follows one is a redirect. */
const ORDER_END_STEPS = ['work_order.returned', 'work_order.recalled']
const ASSIGNMENT_STEPS = ['classify', 'work_order.offered', 'unmerge', 'restore', ...ORDER_END_STEPS]

/** Map the id of each order created by a redirect to that redirect's number within its cycle. */
export function redirectNumbers(entries: TimelineEntry[]): Map<string, number> {
  const steps = entries.filter(({ step, late }) => !late && ASSIGNMENT_STEPS.includes(step))
  const offers = steps.filter(({ step, cycle }, index) => {
    const previous = steps[index - 1]
    return (
      step === 'work_order.offered' && !!previous && previous.cycle === cycle && ORDER_END_STEPS.includes(previous.step)
    )
  })
  return new Map(
    offers.map(offer => [
      offer.detail.order_id!,
      offers.filter(({ cycle }) => cycle === offer.cycle).indexOf(offer) + 1,
    ]),
  )
}

/** What the case's timeline calls the steps of an order's history, where the two differ. */
const TIMELINE_STEP_NAMES: Record<string, string> = { complete: 'work_order.completed', redirect: 'work_order.offered' }

/** Convert an order's history to events, using the step names of the case's timeline. */
function orderEvents(order: OrderView, names: Names): RawEvent[] {
  const { ending, department, state } = order
  // Skip outgoing redirects: the timeline shows them as the next order's offer.
  const history = order.history?.filter(({ detail }) => !detail.to) ?? []
  const events = history.map(({ detail: { cause = '', ...detail }, ...entry }) => {
    const isTakenBack = entry.step === 'pass_down' && !detail.community
    const step = isTakenBack ? 'take_back' : (TIMELINE_STEP_NAMES[entry.step] ?? entry.step)
    return { ...entry, step, detail: { ...detail, suspension: cause } as Detail }
  })
  if (ending) {
    const { at, text, legal_basis: basis, suggested } = ending
    const detail = { text: text ?? '', legal_basis: basis ?? '', suggested: suggested ?? '' }
    events.push({ at, step: `work_order.${state}`, department, detail })
  }
  return events.map(({ at, step, ...entry }, index) => {
    const by = orderStepActor(step, entry.department, at, names)
    const { community } = entry.detail
    if (community && step === 'submit_draft') by.who = names.place(community, at)
    else if (community) by.detail = { grid: community }
    const detail = { ...entry.detail, ...by.detail, order_id: order.order_id }
    const who = formatRoleAndName(t.roles[entry.detail.role ?? ''] ?? by.who, entry.detail.name)
    return { key: `${order.order_id} ${index}`, at, step, isUnused: false, who, detail }
  })
}

/** Link to the danger, main case or split-off case that an event names. */
function relatedCaseLink({
  master_id: mainId,
  master: mainNumber = '',
  other_id: splitId,
  other: splitNumber = '',
  ...detail
}: Detail): TimelineLine['link'] {
  if (detail.danger_id) return { href: `/cases/${detail.danger_id}`, text: t.laterDanger }
  if (mainId) return { href: `/cases/${mainId}`, text: t.master(mainNumber) }
  return splitId ? { href: `/cases/${splitId}`, text: t.splitWith(splitNumber) } : null
}

function formatEvent(event: RawEvent, names: Names): TimelineLine {
  const { detail, ...line } = event
  return {
    ...line,
    title: t.deeds[line.step] ?? t.orderDeeds[line.step] ?? line.step,
    facts: Object.entries(FACT_FORMATTERS).flatMap(
      ([name, format]) => (detail[name] && format(detail[name], event, names)) || [],
    ),
    quotes: QUOTED_DETAILS.flatMap(name =>
      detail[name] ? { label: t.quotes[name] ?? '', text: inOneLanguage(detail[name], SENTENCES) } : [],
    ),
    link: relatedCaseLink(detail),
  }
}

const hasRedirectReason = ({ history = [] }: OrderView): boolean =>
  history.some(({ step, detail }) => step === 'redirect' && !detail.to)

/** Merge a case's timeline with its orders' histories, oldest first. */
export function buildTimeline(
  entries: TimelineEntry[],
  orders: OrderView[],
  names: Names,
  subject: OfProcedure = {},
): TimelineLine[] {
  const own = stepWordsOf(subject)
  const events = entries.map(entry => timelineEvent(entry, names))
  for (const orderEvent of orders.flatMap(order => orderEvents(order, names))) {
    const duplicate = events.find(
      ({ step, detail }) => step === orderEvent.step && detail.order_id === orderEvent.detail.order_id,
    )
    if (duplicate && duplicate.step.startsWith('work_order.'))
      duplicate.detail = { ...duplicate.detail, ...orderEvent.detail }
    else {
      const next = events.findIndex(({ at }) => Date.parse(at) > Date.parse(orderEvent.at))
      events.splice(next < 0 ? events.length : next, 0, orderEvent)
    }
  }
  // The result that a conclusion hands in names the app's own message as its contact, which nobody made.
  const conclusions = events.filter(({ step }) => step === 'conclude').map(({ detail }) => detail.text)
  for (const { detail } of events)
    if (detail.contact_channel === 'app' && conclusions.includes(detail.text)) detail.contact_channel = ''
  // A conclusion's words are also the result of its order.
  const results = new Set(events.filter(({ step }) => step === 'work_order.completed').map(({ detail }) => detail.text))
  for (const { step, detail } of events) if (step === 'conclude' && results.has(detail.text)) detail.text = ''
  const redirected = new Set([
    ...redirectNumbers(entries).keys(),
    // A department that has lost the case has no timeline.
    ...orders.filter(hasRedirectReason).map(order => order.order_id),
  ])
  return events.map(event => {
    // In such a procedure nobody is asked whether the matter is solved.
    const usual = formatEvent(own ? { ...event, detail: { ...event.detail, resolved: '' } } : event, names)
    const line = { ...usual, title: own?.deeds[event.step] ?? usual.title }
    const isRedirect = event.step === 'work_order.offered' && redirected.has(event.detail.order_id!)
    return isRedirect ? { ...line, title: t.redirect, who: t.roles.dispatcher! } : line
  })
}

const REWORK_STEPS = ['fail_check', 'record_dissatisfied', 'reopen', 'resolution.adopted']
/** For each state, the steps that explain why a case is in it. */
const EXPLAINING_STEPS: Record<string, string[]> = {
  classified: REWORK_STEPS,
  in_progress: REWORK_STEPS,
  suspended: REWORK_STEPS,
  awaiting_conference: REWORK_STEPS,
  answered: ['work_order.completed'],
  checked: ['work_order.completed'],
}

/** Return the event that explains a case's state: why it was sent back, or the result under review. */
export const findExplainingEvent = (lines: TimelineLine[], state: string): TimelineLine | undefined =>
  lines.filter(({ step, isUnused }) => !isUnused && EXPLAINING_STEPS[state]?.includes(step)).pop()

/** Text added to a report, with the question that it answers, if any. */
export type Addition = Pick<TimelineLine, 'key' | 'at' | 'who'> & { question: string; text: string }

/** Extract the answers and additions from a timeline. */
export function extractAdditions(lines: TimelineLine[]): Addition[] {
  let lastQuestion = ''
  return lines.flatMap(({ key, at, who, step, quotes }) => {
    const text = quotes[quotes.length - 1]?.text ?? ''
    if (['ask_reporter', 'ask_by_department'].includes(step)) lastQuestion = text
    if (!text || !['answer_question', 'add_text'].includes(step)) return []
    return { key, at, who, question: step === 'add_text' ? '' : lastQuestion, text }
  })
}

/** Return the additions since the last result. They often say why the reporter disputes it. */
export function addedSinceResult(lines: TimelineLine[]): Addition[] {
  const result = findExplainingEvent(lines, 'answered')
  return result ? extractAdditions(lines.slice(lines.indexOf(result))).filter(({ question }) => !question) : []
}

/** Return the department's corrections of its last result. */
export function correctionsOfResult(lines: TimelineLine[]): TimelineLine[] {
  const result = findExplainingEvent(lines, 'answered')
  return result
    ? lines.slice(lines.indexOf(result)).filter(({ step }) => ['correct_result', 'conclude'].includes(step))
    : []
}
