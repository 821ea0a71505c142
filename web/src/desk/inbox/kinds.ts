import {
  AlarmClock,
  Archive,
  ArrowRightLeft,
  Briefcase,
  ClipboardCheck,
  ClipboardList,
  Eraser,
  Eye,
  FileText,
  Flag,
  Headset,
  HeartPulse,
  Inbox,
  Landmark,
  ListChecks,
  Lock,
  MailX,
  MapPin,
  MessageCircleQuestionMark,
  MessagesSquare,
  Mic,
  Phone,
  Repeat,
  Scale,
  ShieldCheck,
  Siren,
  Split,
  Stamp,
  TriangleAlert,
  UserPen,
  Users,
  Vote,
  Wrench,
} from '@lucide/vue'
import type { Component } from 'vue'
import type { Todo, TodoKind, TodoPage } from '../../api/types'
import { areaOfCase } from '../../incident/caseArea'
import type { Page as Loader } from '../../router/router'
import { hasRole } from '../../session/session'
import { named, words } from '../../words/words'
import { t } from './words'

export type Chip = keyof typeof t.chips

/** How the list shows one kind of to-do, and where it is done. Its words are in `words.ts`. */
export interface Kind {
  icon: Component
  chip: Chip
  /** The matter's own page, by the id of its case or else of its subject. */
  page: (id: string) => string
  /**
   * The pane beside the list. It takes the prop `todo` and emits `done(message?, link?)`. Without it, a button links to
   * `page`.
   */
  pane?: Loader
  /** Tools above the list, shown while this kind's chip is selected. The prop `todos` has the chip's rows. */
  tools?: Loader
  /**
   * The bulk action below the list, which makes rows tickable. It takes the prop `todos` and emits `done(message?)`.
   */
  bulk?: Loader
  /** Narrows the rows that `bulk` accepts. */
  canTick?: (todo: Todo) => boolean
  /** A row's facts after the name of its kind, in place of its address. */
  facts?: (todo: Todo, names: TodoPage['names']) => (string | false | null | undefined)[]
}

const casePage = (id: string): string => `/cases/${id}`
const withPrefix = (prefix: string) => (id: string) => prefix + id
const at = (address: string) => () => address
/** Return the village that an order was passed to, without the name of its street. */
const villageOf = ({ passed_to: code }: Todo, names: TodoPage['names']) => named(names, code).replace(/^.* › /, '')
const incidentPage = withPrefix('/desk/incidents#')
const triageTask: Loader = () => import('../triage/TaskPane.vue')
const visit: Loader = () => import('../visits/VisitPane.vue')
const approval: Loader = () => import('../approvals/ApprovalPane.vue')
const order: Loader = () => import('../orders/OrderPane.vue')
const caseSteps: Loader = () => import('../queue/StepsPane.vue')
const delegatedTask: Loader = () => import('../tasks/TaskPane.vue')

/** Every kind, in the order of the chips. */
export const KINDS: Record<TodoKind, Kind> = {
  triage: { icon: Split, chip: 'triage', page: casePage, pane: triageTask },
  danger: { icon: Siren, chip: 'triage', page: casePage, pane: triageTask },
  help: { icon: HeartPulse, chip: 'care', page: casePage, pane: () => import('../incidents/help/HelpPane.vue') },
  unheard: { icon: Mic, chip: 'triage', page: casePage, pane: triageTask },
  incident_proposal: { icon: TriangleAlert, chip: 'incidents', page: at('/desk/incidents') },
  incident_update: { icon: TriangleAlert, chip: 'incidents', page: incidentPage },
  incident_end: { icon: TriangleAlert, chip: 'incidents', page: incidentPage },
  incident_objection: { icon: TriangleAlert, chip: 'incidents', page: incidentPage },
  roll_call_start: { icon: Users, chip: 'incidents', page: incidentPage },
  question: { icon: MessageCircleQuestionMark, chip: 'questions', page: casePage, pane: triageTask },
  redaction: { icon: Lock, chip: 'privacy', page: casePage, pane: triageTask },
  release: { icon: Eye, chip: 'privacy', page: casePage, pane: triageTask },
  erasure: { icon: Eraser, chip: 'privacy', page: casePage, pane: triageTask },
  check: { icon: ClipboardCheck, chip: 'checks', page: casePage, pane: visit },
  visit: { icon: Phone, chip: 'visits', page: casePage, pane: visit },
  call_back: { icon: Phone, chip: 'visits', page: casePage, pane: () => import('../visits/CallBackPane.vue') },
  order: {
    icon: Wrench,
    chip: 'orders',
    page: casePage,
    pane: order,
    bulk: () => import('../orders/SignTicked.vue'),
    canTick: todo => todo.state === 'offered',
    facts: (todo, names) => [
      todo.state !== 'signed' && words.orderStates[todo.state ?? ''],
      todo.passed_to && t.passedTo(villageOf(todo, names)),
      todo.crew,
      areaOfCase(todo) || todo.address,
    ],
  },
  review: {
    icon: ClipboardCheck,
    chip: 'reviews',
    page: casePage,
    pane: order,
    facts: (todo, names) => [villageOf(todo, names) || areaOfCase(todo) || todo.address],
  },
  approval: { icon: Stamp, chip: 'approvals', page: casePage, pane: approval },
  redirect: { icon: ArrowRightLeft, chip: 'approvals', page: casePage, pane: approval },
  time_claim: { icon: Stamp, chip: 'approvals', page: casePage, pane: triageTask },
  unattended: { icon: MailX, chip: 'approvals', page: casePage, pane: () => import('../approvals/UnattendedPane.vue') },
  unsigned: { icon: AlarmClock, chip: 'urging', page: casePage, pane: approval },
  overdue: { icon: AlarmClock, chip: 'urging', page: casePage, pane: caseSteps },
  supervision: { icon: Flag, chip: 'urging', page: casePage, pane: caseSteps },
  application: { icon: FileText, chip: 'applications', page: casePage, pane: caseSteps },
  errand: { icon: Briefcase, chip: 'errands', page: withPrefix('/errands/') },
  ticket_reply: { icon: Headset, chip: 'tickets', page: casePage, pane: () => import('../tickets/ReplyPane.vue') },
  ticket: { icon: Headset, chip: 'tickets', page: casePage, pane: caseSteps },
  archive: {
    icon: Archive,
    chip: 'archive',
    page: casePage,
    pane: () => import('../archive/ArchivePane.vue'),
    bulk: () => import('../archive/ArchiveButton.vue'),
  },
  handed_over: { icon: Inbox, chip: 'handedOver', page: casePage, pane: caseSteps },
  conference: { icon: Landmark, chip: 'conference', page: withPrefix('/desk/conference#') },
  problem: {
    icon: Repeat,
    chip: 'conference',
    page: withPrefix('/cockpit/recurring#'),
    pane: () => import('../cockpit/recurring/ProblemPane.vue'),
  },
  roll_call: {
    icon: Users,
    chip: 'care',
    page: id => (hasRole('grid_worker') ? `/canvasses/${id}` : incidentPage(id)),
  },
  watch: { icon: HeartPulse, chip: 'care', page: at('/watches') },
  register_update: {
    icon: UserPen,
    chip: 'residents',
    page: at('/people'),
    pane: () => import('../updates/UpdatePane.vue'),
    facts: () => [],
  },
  data_request: { icon: ShieldCheck, chip: 'residents', page: at('/people') },
  phone: { icon: Phone, chip: 'phones', page: at('/desk/phones'), pane: () => import('../phones/PhonesPane.vue') },
  canvass: { icon: ListChecks, chip: 'grids', page: withPrefix('/desk/canvasses#') },
  vacant_grid: { icon: MapPin, chip: 'grids', page: at('/desk/grids') },
  unattended_grid: { icon: MapPin, chip: 'grids', page: at('/desk/grids') },
  task: { icon: ClipboardList, chip: 'tasks', page: at('/desk/tasks'), pane: delegatedTask },
  task_dispute: { icon: Scale, chip: 'tasks', page: at('/desk/tasks'), pane: delegatedTask },
  topic: { icon: MessagesSquare, chip: 'decisions', page: withPrefix('/desk/decisions#topic-') },
  hearing: { icon: MessagesSquare, chip: 'decisions', page: withPrefix('/desk/decisions#hearing-') },
  small_hearing: { icon: MessagesSquare, chip: 'decisions', page: withPrefix('/desk/decisions#small-') },
  vote: {
    icon: Vote,
    chip: 'decisions',
    page: id => `/desk/${hasRole('committee') ? 'decisions' : 'elections'}#${id}`,
  },
  assembly: { icon: Users, chip: 'decisions', page: withPrefix('/desk/decisions#assembly-') },
  election: {
    icon: Vote,
    chip: 'decisions',
    page: id => (hasRole('dispatcher') ? '/desk/elections' : `/elections/${id}`),
  },
  committee_handover: { icon: Stamp, chip: 'decisions', page: withPrefix('/office/') },
  committee_ending: { icon: Stamp, chip: 'decisions', page: withPrefix('/office/') },
  seat_ending: { icon: Users, chip: 'decisions', page: at('/desk/organisation#committees') },
  committee_supervisors: { icon: Users, chip: 'decisions', page: at('/desk/organisation#committees') },
  committee_appraisal: {
    icon: ListChecks,
    chip: 'decisions',
    page: () => (hasRole('dispatcher') ? '/desk/organisation#committees' : '/desk/decisions'),
  },
  report_correction: {
    icon: FileText,
    chip: 'decisions',
    page: withPrefix('/desk/public-reports#'),
    facts: todo => [t.period(todo.subject_id.split('-'))],
  },
  setup: { icon: ListChecks, chip: 'setup', page: at('/desk/setup') },
  vacant_centre: { icon: Users, chip: 'setup', page: at('/accounts') },
  vacant_inspector: { icon: Users, chip: 'setup', page: at('/accounts') },
  parked: { icon: MailX, chip: 'operations', page: at('/desk/operations') },
}

export const ALL_KINDS = Object.keys(KINDS) as TodoKind[]
export const kindsOf = (chip: Chip): TodoKind[] => ALL_KINDS.filter(kind => KINDS[kind].chip === chip)

/** Return the page on which a to-do is done. */
export function pageOf(todo: Todo): string {
  if (KINDS[todo.kind].pane === order && todo.order_id) return `/orders/${todo.order_id}`
  const { page } = KINDS[todo.kind]
  return page(page === casePage ? (todo.case_id ?? todo.subject_id) : todo.subject_id)
}

export const isAboutCase = (kind: TodoKind): boolean => KINDS[kind].page === casePage
