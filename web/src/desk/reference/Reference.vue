<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import type { CategoryView } from '../../api/types'
import { t as nearbyWords } from '../../case/public/words'
import { useChoice } from '../../router/choice'
import { formatFullDate } from '../../time/format'
import Chips from '../../ui/Chips.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { toOptions } from '../../ui/options'
import SearchField from '../../ui/SearchField.vue'
import { nameOf, words } from '../../words/words'
import { t as templateWords } from '../bulletinTemplate/words'
import { t as districtWords } from '../district/words'
import { t as outlineWords } from '../outlines/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { describeCategory, describeVacancies } from './categories/rows'
import { sortAsTree } from './categories/tree'
import { changes, findItem, items, itemKey, itemName, loadReference, yearCalendars, type Item, type Kind } from './data'
import ItemPage from './ItemPage.vue'
import PublicCategories from './PublicCategories.vue'
import { t } from './words'
import WorkingHours from './WorkingHours.vue'
import YearCalendar from './YearCalendar.vue'

// Edits reference data. The URL fragment is `kind/code`, `kind/new`, `time/year`, or one of the pages below.

const HOURS = 'time/hours'
const FILE = 'file'
const OUTLINES = 'outlines'
const CATALOGUE = 'catalogue'
const REPLIES = 'replies'
const PUBLIC = 'public'
const DISTRICT = 'district'
const BULLETIN = 'bulletin'
const DEPARTMENTS = 'departments'
const OFFERS = 'offers'
const NEW = 'new'
/** The chip for the settings that have their own pages. */
const OTHERS = 'others'
const OTHER_PAGES = {
  [DISTRICT]: () => districtWords.title,
  [OUTLINES]: () => outlineWords.title,
  [CATALOGUE]: () => t.catalogue,
  [REPLIES]: () => t.replies,
  [PUBLIC]: () => nearbyWords.categories,
  [BULLETIN]: () => templateWords.title,
}
type Chip = Kind | 'time' | typeof OTHERS
const FileImport = defineAsyncComponent(() => import('./FileImport.vue'))
const OutlineFile = defineAsyncComponent(() => import('../outlines/OutlineFile.vue'))
const DistrictForm = defineAsyncComponent(() => import('../district/DistrictForm.vue'))
const BulletinTemplate = defineAsyncComponent(() => import('../bulletinTemplate/BulletinTemplate.vue'))
const Catalogue = defineAsyncComponent(() => import('../catalogue/Catalogue.vue'))
const ReadyTexts = defineAsyncComponent(() => import('./ReadyTexts.vue'))
const Offers = defineAsyncComponent(() => import('./Offers.vue'))
const Departments = defineAsyncComponent(() => import('../departments/Departments.vue'))

const { chosen, choose } = useChoice()
function parseKind(key: string): Chip | null {
  if (key in OTHER_PAGES) return OTHERS
  const [prefix = ''] = key.split('/')
  return prefix in t.kinds ? (prefix as Kind | 'time') : null
}
const kind = ref<Chip>(parseKind(chosen.value) ?? 'category')
const search = ref('')
const includeClosed = ref(false)
const loading = useAction({ concurrent: true })

const code = computed(() => chosen.value.split('/')[1] ?? '')
const item = computed(() => (kind.value === OTHERS ? undefined : findItem(kind.value, code.value)))
const year = computed(() => yearCalendars.value.find(each => `time/${each.year}` === chosen.value))
const isValidSelection = computed(
  () =>
    [HOURS, FILE, DEPARTMENTS, OFFERS, ...Object.keys(OTHER_PAGES)].includes(chosen.value) ||
    code.value === NEW ||
    !!item.value ||
    !!year.value,
)

/** The date of each scheduled change, by item key. Such a change has no version yet. */
const plannedDays = computed(
  () => new Map(changes.value.filter(each => !each.version).map(each => [itemKey(each.kind, each.code), each.on])),
)
const rows = computed<Row[]>(() => {
  if (kind.value === OTHERS) return Object.entries(OTHER_PAGES).map(([key, name]) => ({ key, name: name(), hint: '' }))
  const query = search.value.trim().toLowerCase()
  const listed = (items.value ?? []).filter(each => each.kind === kind.value && (includeClosed.value || !each.isClosed))
  const candidates =
    kind.value === 'time' ? timeRows() : kind.value === 'category' ? categoryRows(listed, !query) : listed.map(toRow)
  const isExact = ({ name, key }: Row) => [name, key.split('/')[1]].some(each => each?.toLowerCase() === query)
  const found = candidates.filter(each => `${each.name} ${each.hint} ${each.key}`.toLowerCase().includes(query))
  return [...found.filter(isExact), ...found.filter(each => !isExact(each))]
})
const vacancies = computed(() => (items.value && kind.value === 'category' ? describeVacancies() : ''))

const categoryRows = (listed: Item[], isTree: boolean): Row[] =>
  sortAsTree(listed.map(each => each.value as CategoryView)).map(({ category, groups }) => ({
    ...toRow(findItem('category', category.code)!),
    hint: describeCategory(category, isTree ? [] : groups),
    level: isTree ? groups.length : 0,
  }))

function rowHint(value: Item['value']): string {
  if ('tier' in value) {
    const streetName = !value.qualifier && value.street
    const parentName = value.tier === 'grid' ? itemName('place', value.parent!) : streetName
    return [value.number, parentName].filter(Boolean).join(' · ')
  }
  return ('former' in value && value.number) || ''
}

function toRow({ key, value, isClosed }: Item): Row {
  const row = { key, name: nameOf(value), hint: rowHint(value) }
  if (isClosed) return { ...row, state: t.closed }
  const day = plannedDays.value.get(key)
  return day ? { ...row, state: t.planned(formatFullDate(day)), waits: true } : row
}

const timeRows = (): Row[] => [
  { key: HOURS, name: t.hours, hint: yearCalendars.value[0]?.working_hours ?? '' },
  ...yearCalendars.value.map(each => ({
    key: `time/${each.year}`,
    name: t.days(each.year),
    hint: t.workingDays(each.working_days),
    state: each.provisional ? t.provisionalShort : '',
    waits: each.provisional,
  })),
]

const load = () => loading.run(loadReference)
void load()

async function onSaved(savedCode: string) {
  await load()
  if (code.value === NEW && kind.value !== OTHERS) choose(itemKey(kind.value, savedCode))
}

async function onRemoved() {
  choose('')
  await load()
}
watch(chosen, key => (kind.value = parseKind(key) ?? kind.value))
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <Chips v-model="kind" :label="t.kind" :options="[...toOptions(t.kinds), { value: OTHERS, name: t.others }]" />
      <SearchField v-if="kind !== OTHERS" v-model="search" :label="t.find" is-local />
      <div v-if="kind !== OTHERS" class="wrap">
        <button
          v-if="kind === 'category' || kind === 'place'"
          type="button"
          class="button"
          @click="choose(itemKey(kind, NEW))"
        >
          {{ t.add }}
        </button>
        <button v-if="kind === 'category'" type="button" class="button" @click="choose(OFFERS)">
          {{ t.offers }}
        </button>
        <button v-if="kind === 'department'" type="button" class="button" @click="choose(DEPARTMENTS)">
          {{ t.manageDepartments }}
        </button>
        <button type="button" class="button" @click="choose(FILE)">{{ t.fromFile }}</button>
      </div>
      <p v-if="vacancies" class="fault" role="alert">{{ vacancies }}</p>
      <div v-if="kind !== OTHERS" class="list-count">
        <span class="soft" role="status">{{ items ? t.count(rows.length) : '' }}</span>
        <label class="soft">
          <input v-model="includeClosed" type="checkbox" />
          {{ t.showClosed }}
        </label>
      </div>
    </template>
    <template #list>
      <div v-if="loading.error" class="aside">
        <ErrorMessage :error="loading.error" />
        <button type="button" class="button" @click="load">{{ words.tryAgain }}</button>
      </div>
      <p v-else-if="!items" class="aside">{{ words.loading }}</p>
      <p v-else-if="!rows.length" class="aside" data-empty>{{ t.nothingFound }}</p>
      <Rows v-else :rows="rows" :chosen="chosen" @choose="choose" />
    </template>

    <p v-if="!items || !isValidSelection" class="aside">{{ items ? t.choose : loading.error || words.loading }}</p>
    <FileImport v-else-if="chosen === FILE" @saved="load" />
    <Departments v-else-if="chosen === DEPARTMENTS" @saved="load" />
    <PageLayout v-else-if="chosen === OUTLINES" :heading="outlineWords.title" narrow>
      <OutlineFile />
    </PageLayout>
    <BulletinTemplate v-else-if="chosen === BULLETIN" />
    <Offers v-else-if="chosen === OFFERS" />
    <Catalogue v-else-if="chosen === CATALOGUE" />
    <ReadyTexts v-else-if="chosen === REPLIES" />
    <PublicCategories v-else-if="chosen === PUBLIC" />
    <PageLayout v-else-if="chosen === DISTRICT" :heading="districtWords.title" narrow>
      <DistrictForm @saved="load" />
    </PageLayout>
    <WorkingHours v-else-if="chosen === HOURS" @saved="load" />
    <YearCalendar v-else-if="year" :key="year.year" :year="year" @saved="load" />
    <ItemPage
      v-else-if="kind !== 'time' && kind !== OTHERS"
      :key="itemKey(kind, code)"
      :kind="kind"
      :item="item"
      @saved="onSaved"
      @removed="onRemoved"
    />
  </Panes>
</template>
