import { usesPart } from '../district/district'
import { departments } from '../district/names'
import { showsPart } from '../district/openParts'
import type { Page } from '../router/router'
import { account, hasRole } from '../session/session'
import type { t } from './frame/words'

export type SectionName = keyof typeof t.sections

/** A page of the desk. Without `page`, it is a link to a page that `app/otherPages.ts` lists. */
export interface Desk {
  to: string
  /** The name of its tab. A page without one is reached from another page. */
  name?: keyof typeof t.desks
  /** The roles that see the tab. The server enforces permissions. */
  roles?: readonly string[]
  /** Hides the tab where it is of no use, for example if the district has turned off that part of the system. */
  isShown?: () => boolean
  page?: Page
}

const COMMUNITY = ['clerk', 'committee']
const CENTRE = ['dispatcher', 'inspector']
const DISTRICT = [...CENTRE, 'archivist', 'operator']
const CASE_READERS = [...COMMUNITY, ...DISTRICT, 'department', 'grid_worker']

/** Whether the user works for a property company or a street office. These give no tasks to communities. */
const isLocalOfficer = (): boolean =>
  account.value?.roles.length === 1 &&
  departments.value.some(({ code, is_local }) => is_local && code === account.value?.department)

/** The entries of the sidebar, each with its pages in the order of their tabs. */
export const SECTIONS: Record<SectionName, readonly Desk[]> = {
  todo: [
    {
      name: 'todo',
      to: '/desk',
      roles: [...CASE_READERS, 'hotline'],
      page: () => (hasRole('dispatcher') ? import('./triage/Triage.vue') : import('./inbox/Inbox.vue')),
    },
  ],
  intake: [
    { name: 'window', to: '/desk/window', roles: ['clerk', 'hotline'], page: () => import('./window/Window.vue') },
    {
      name: 'applications',
      to: '/desk/applications',
      roles: ['clerk'],
      isShown: () => usesPart('applications'),
      page: () => import('./window/Applications.vue'),
    },
    { name: 'tickets', to: '/desk/tickets', roles: ['hotline'], page: () => import('./tickets/Tickets.vue') },
    { name: 'reporting', to: '/report', roles: ['grid_worker'] },
  ],
  cases: [
    { name: 'cases', to: '/desk/cases', roles: CASE_READERS, page: () => import('./cases/CaseTable.vue') },
    {
      name: 'orders',
      to: '/desk/orders',
      roles: [...COMMUNITY, 'department'],
      page: () => import('./orders/Orders.vue'),
    },
    {
      name: 'tasks',
      to: '/desk/tasks',
      roles: [...COMMUNITY, ...CENTRE, 'department'],
      isShown: () => !isLocalOfficer(),
      page: () => import('./tasks/Tasks.vue'),
    },
    { name: 'supervision', to: '/desk/supervision', roles: CENTRE, page: () => import('./urging/Supervision.vue') },
    {
      name: 'conference',
      to: '/desk/conference',
      roles: [...CENTRE, 'archivist', 'committee'],
      page: () => import('./conference/Conference.vue'),
    },
    {
      name: 'incidents',
      to: '/desk/incidents',
      roles: [...CENTRE, ...COMMUNITY],
      page: () => import('./incidents/Incidents.vue'),
    },
  ],
  residents: [
    { name: 'people', to: '/people', roles: [...COMMUNITY, ...CENTRE], page: () => import('./people/People.vue') },
    { name: 'canvasses', to: '/desk/canvasses', roles: ['clerk'], page: () => import('./canvass/Canvasses.vue') },
    {
      name: 'announcements',
      to: '/desk/announcements',
      roles: [...COMMUNITY, 'dispatcher'],
      page: () => import('./announcements/Announcements.vue'),
    },
    { name: 'phones', to: '/desk/phones', roles: ['inspector'], page: () => import('./phones/Phones.vue') },
  ],
  decisions: [
    { name: 'decisions', to: '/desk/decisions', roles: ['committee'], page: () => import('./decisions/Decisions.vue') },
    {
      name: 'courtyard',
      to: '/desk/courtyard',
      roles: ['committee'],
      page: () => import('./decisions/consultation/Courtyards.vue'),
    },
    {
      name: 'hearings',
      to: '/desk/hearings',
      roles: ['clerk'],
      page: () => import('./decisions/hearing/Hearings.vue'),
    },
    {
      name: 'papers',
      to: '/desk/papers',
      roles: ['clerk'],
      isShown: () => showsPart('votes'),
      page: () => import('./decisions/papers/Papers.vue'),
    },
    {
      name: 'elections',
      to: '/desk/elections',
      roles: ['dispatcher'],
      isShown: () => showsPart('votes'),
      page: () => import('./elections/Elections.vue'),
    },
    {
      name: 'publicReports',
      to: '/desk/public-reports',
      roles: [...COMMUNITY, 'inspector'],
      page: () => import('./community/PublicReports.vue'),
    },
    // For a projector, without the frame.
    { to: '/desk/floor', page: () => import('./decisions/hearing/ProjectorScreen.vue') },
  ],
  figures: [
    {
      name: 'cockpit',
      to: '/cockpit',
      roles: [...DISTRICT, ...COMMUNITY, 'department'],
      isShown: () => !!account.value?.street || [...DISTRICT, ...COMMUNITY].some(hasRole),
      page: () => import('./cockpit/Cockpit.vue'),
    },
    { name: 'review', to: '/cockpit/review', roles: DISTRICT, page: () => import('./report/Bulletin.vue') },
    {
      name: 'ownResults',
      to: '/desk/results',
      roles: [...COMMUNITY, 'department'],
      page: () => import('./report/OwnResults.vue'),
    },
    {
      name: 'community',
      to: '/desk/community',
      roles: [...COMMUNITY, 'inspector'],
      page: () => import('./community/Community.vue'),
    },
    {
      name: 'recurring',
      to: '/cockpit/recurring',
      roles: [...DISTRICT, 'committee'],
      page: () => import('./cockpit/recurring/Recurring.vue'),
    },
    { name: 'tables', to: '/cockpit/tables', roles: DISTRICT, page: () => import('./cockpit/tables/Tables.vue') },
    // For a wall, without the frame.
    { to: '/cockpit/wall', page: () => import('./cockpit/wall/Wall.vue') },
  ],
  settings: [
    { name: 'setup', to: '/desk/setup', roles: ['operator'], page: () => import('./setup/Setup.vue') },
    { name: 'accounts', to: '/accounts', roles: ['operator'], page: () => import('./accounts/Accounts.vue') },
    { name: 'reference', to: '/reference', roles: ['operator'], page: () => import('./reference/Reference.vue') },
    { name: 'buildings', to: '/desk/buildings', roles: ['operator'], page: () => import('./reference/Buildings.vue') },
    {
      name: 'organisation',
      to: '/desk/organisation',
      roles: [...COMMUNITY, ...CENTRE, 'department'],
      page: () => import('./organisation/Organisation.vue'),
    },
    {
      name: 'grids',
      to: '/desk/grids',
      roles: [...COMMUNITY, ...CENTRE, 'operator'],
      page: () => import('./grids/Grids.vue'),
    },
    {
      name: 'imports',
      to: '/desk/imports',
      roles: [...COMMUNITY, 'operator'],
      page: () => import('./imports/Imports.vue'),
    },
    { name: 'history', to: '/desk/history', roles: ['operator'], page: () => import('./tickets/HistoryImports.vue') },
    {
      name: 'automatic',
      to: '/desk/automatic',
      roles: ['dispatcher'],
      page: () => import('./automatic/Automatic.vue'),
    },
    {
      name: 'dangerRules',
      to: '/desk/danger-rules',
      roles: [...CENTRE, 'operator'],
      page: () => import('./danger/DangerRules.vue'),
    },
    {
      name: 'dutyList',
      to: '/desk/duty-list',
      roles: [...CENTRE, 'operator'],
      page: () => import('./danger/DutyList.vue'),
    },
    {
      name: 'operations',
      to: '/desk/operations',
      roles: ['operator'],
      page: () => import('./operations/Operations.vue'),
    },
    {
      name: 'signIns',
      to: '/desk/sign-ins',
      roles: ['operator', 'inspector'],
      page: () => import('./signIns/SignIns.vue'),
    },
  ],
}

/** The sections of pages that `app/otherPages.ts` lists, by their path's first segment. */
const SECTION_BY_SEGMENT: Record<string, SectionName> = {
  cases: 'cases',
  orders: 'cases',
  people: 'residents',
  canvasses: 'residents',
  today: 'residents',
  diary: 'residents',
  watches: 'residents',
  volunteers: 'residents',
  courtyard: 'decisions',
  decide: 'decisions',
  hearings: 'decisions',
  topics: 'decisions',
  elections: 'decisions',
  office: 'decisions',
  votes: 'decisions',
  disputes: 'intake',
  errands: 'intake',
  cards: 'intake',
}

const SECTION_NAMES = Object.keys(SECTIONS) as SectionName[]

export type Tab = Desk & Required<Pick<Desk, 'name'>>

/** Return the tabs that the user has in a section. */
export const listTabs = (section: SectionName): Tab[] =>
  SECTIONS[section].filter(
    (desk): desk is Tab => !!desk.name && !!desk.roles?.some(hasRole) && desk.isShown?.() !== false,
  )

/** Return the user's entries of the sidebar. Each opens its first tab. */
export const listSections = (): { name: SectionName; to: string }[] =>
  SECTION_NAMES.flatMap(name =>
    listTabs(name)
      .slice(0, 1)
      .map(({ to }) => ({ name, to })),
  )

export const findSection = (path: string): SectionName | undefined =>
  SECTION_NAMES.find(name => SECTIONS[name].some(({ to }) => to === path)) ?? SECTION_BY_SEGMENT[path.split('/')[1]!]

/** Return the loader of the page at a path. Roles are not checked: the page shows the server's refusal. */
export const findDeskPage = (path: string): Page | undefined =>
  Object.values(SECTIONS)
    .flat()
    .find(({ to }) => to === path)?.page

/** Return where the user's day begins. */
export function findHome(): string {
  if (['clerk', 'committee', 'dispatcher', 'department', 'archivist'].some(hasRole)) return '/desk'
  if (hasRole('inspector')) return '/cockpit'
  return hasRole('hotline') ? '/desk/window' : '/desk'
}
