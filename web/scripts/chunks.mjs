// Which modules share a file. By itself the bundler makes one for every set of pages that share a module, and a page
// then waits for dozens of tiny files, six at a time.
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'

/**
 * Each group has these modules of `src`, and all that they import and no earlier group has. A page that needs one of
 * them loads and runs the whole group, so leave out modules that fetch something or style the page when imported.
 * `tests/fresh/test_web_client.py` limits the size and the number of the files of a page.
 */
const GROUPS = {
  // The entry imports this one, so it loads with index.html.
  common: [
    '/icon.svg',
    'api/firstLengths.ts',
    'api/listQuery.ts',
    'district/district.ts',
    'district/lazyLetterhead.ts',
    'district/procedures/procedureOf.ts',
    'district/title.ts',
    'forms/AppForm.vue',
    'forms/CheckboxField.vue',
    'forms/ChoiceField.vue',
    'forms/SelectField.vue',
    'forms/TextField.vue',
    'forms/form.ts',
    'lib/capabilities.ts',
    'lib/preload.ts',
    'notifications/unread.ts',
    'place/prefill.ts',
    'session/session.ts',
    'ui/danger/DangerLabel.vue',
    'ui/Emergency.vue',
    'ui/ItemRow.vue',
    'ui/Listing.vue',
    'ui/ManualLink.vue',
    'ui/PrivacyLink.vue',
    'ui/Sheet.vue',
    // Components override these styles, so they must not come in a later file.
    'ui/base.css',
    'ui/danger/certainty.ts',
    'ui/elder.ts',
    'ui/layout/heading.ts',
    'ui/pageClass.ts',
  ],
  reporting: ['district/categories.ts', 'place/place.ts', 'ui/Switch.vue'],
  photos: ['media/Photos.vue'],
  picking: ['place/PlaceField.vue', 'words/likely.ts'],
  phone: [
    'district/SiteFooter.vue',
    'district/offices/Offices.vue',
    'incident/ActiveIncidents.vue',
    'pages/Home.vue',
    'phone/ActiveAnnouncements.vue',
    'phone/Frame.vue',
    'phone/care/DoorwayPage.vue',
    'place/neighbourhood.ts',
  ],
  // The parts of the form that load later share its state and its words.
  reportState: ['phone/report/SecrecyRow.vue', 'phone/report/offlineParts.ts'],
  controls: [
    'api/poll.ts',
    'api/search.ts',
    'api/steps.ts',
    'care/naming/query.ts',
    'case/alarms/pageAlarm.ts',
    'case/course.ts',
    'danger/advice.ts',
    'danger/state.ts',
    'decisions/actions.ts',
    'desk/money.ts',
    'district/caseTitle.ts',
    'district/names.ts',
    'district/placeLabel.ts',
    'lib/folding.ts',
    'map/placeMap.ts',
    'pickers/PlaceOptions.vue',
    'router/choice.ts',
    'steps/caseState.ts',
    'steps/taken.ts',
    'ui/ActionMenu.vue',
    'ui/KeyCap.vue',
    'ui/KeyScope.vue',
    'ui/SearchField.vue',
    'ui/keys.ts',
  ],
  layout: [
    'care/updates/kinds/words.ts',
    'desk/inbox/Toast.vue',
    'district/RegisterLink.vue',
    'ui/Chips.vue',
    'ui/Highlighted.vue',
    'ui/Tabs.vue',
    'ui/Tag.vue',
    'ui/layout/ActionBar.vue',
    'ui/layout/ActionGroup.vue',
    'ui/layout/PageLayout.vue',
    'ui/layout/PageSection.vue',
  ],
  items: ['pickers/items.ts', 'pickers/placeItems.ts'],
  finding: ['pickers/CategoryField.vue', 'pickers/FindField.vue'],
  figures: ['district/figures/rows.ts'],
  incidentArea: ['incident/area.ts', 'incident/buildings.ts'],
  addresses: ['place/address.ts', 'place/buildingOfHome.ts', 'place/offlineLedger.ts'],
  printing: ['district/Letterhead.vue', 'print/PrintButton.vue'],
  departures: ['decisions/departures/DepartureTag.vue'],
  dangers: ['danger/PendingDangers.vue'],
  deadlines: ['case/queue/CaseHold.vue', 'case/queue/due.ts', 'case/way/words.ts'],
  caseParts: ['case/incident/state.ts', 'case/names.ts', 'case/pictures.ts', 'case/words.ts'],
  desks: ['desk/Frame.vue', 'desk/Panes.vue', 'desk/Rows.vue', 'desk/cases/address.ts', 'desk/workbook.ts'],
  queues: ['desk/queue/Queue.vue', 'desk/queue/queue.ts'],
}

/** The icons of the phone's first pages and of the report form, by the names of their files. They join `common`. */
const FIRST_ICONS = [
  'calendar-check',
  'camera',
  'chevron-left',
  'chevron-right',
  'clipboard-list',
  'ellipsis',
  'file-text',
  'folder-open',
  'house',
  'list',
  'lock',
  'map-pin',
  'megaphone',
  'message-square',
  'phone',
  'triangle-exclamation-point',
  'user',
  'users',
  'vote',
]
const isFirstIcon = id => id.includes('/@lucide/') && FIRST_ICONS.includes(basename(id, '.mjs'))

/** Return the bundler's id of a module. That of a public file is its URL. */
function moduleId(name) {
  if (name.startsWith('/')) return name
  const path = join(import.meta.dirname, '../src', name)
  if (!existsSync(path)) throw new Error(`scripts/chunks.mjs names src/${name}, which does not exist.`)
  return path
}

/** The groups for Rolldown's `codeSplitting`. */
export const groups = Object.entries(GROUPS).flatMap(([name, modules]) => {
  const ids = new Set(modules.map(moduleId))
  if (name !== 'common') return [{ name, test: id => ids.has(id) }]
  // A group would take every icon or limit with the module that exports them all, so these come before the others.
  const lengths = moduleId('api/lengths.ts')
  return [
    { name, test: id => ids.has(id) || isFirstIcon(id) },
    { name: 'constants', test: id => id.includes('/@lucide/') || id === lengths },
  ]
})
