<script setup lang="ts">
import { formatLimit } from './data'
import SearchField from '../../ui/SearchField.vue'
import ActionMenu from '../../ui/ActionMenu.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { t as nearby } from '../../case/public/words'
import { useChoice } from '../../router/choice'
import { formatFullDate } from '../../time/format'
import { nameOf, words } from '../../words/words'
import DistrictForm from '../district/DistrictForm.vue'
import { t as ofDistrict } from '../district/words'
import OutlineFile from '../outlines/OutlineFile.vue'
import { t as outlines } from '../outlines/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { changes, itemOf, items, keyOf, nameOfCode, readReference, years, type Item, type Kind } from './data'
import FilePage from './File.vue'
import Hours from './Hours.vue'
import ItemPage from './ItemPage.vue'
import PublicCategories from './PublicCategories.vue'
import ReadyTexts from './ReadyTexts.vue'
import { t } from './words'
import Year from './Year.vue'

const HOURS = 'time/hours'
const FILE = 'file'
const OUTLINES = 'outlines'
const REPLIES = 'replies'
const PUBLIC = 'public'
const DISTRICT = 'district'
const DEPARTMENTS = 'departments'
const OFFERS = 'offers'
const BUILDINGS = 'buildings'
const NEW = 'new'
const Buildings = defineAsyncComponent(() => import('./Buildings.vue'))
const Offers = defineAsyncComponent(() => import('./Offers.vue'))
const Departments = defineAsyncComponent(() => import('../departments/Departments.vue'))

const { chosen, choose } = useChoice()
const kindOf = (key: string) => (key.split('/')[0]! in t.kinds ? (key.split('/')[0] as Kind | 'time') : null)
const kind = ref<Kind | 'time'>(kindOf(chosen.value) ?? 'category')
const search = ref('')
const withClosed = ref(false)
const loading = useAction({ concurrent: true })

const code = computed(() => chosen.value.split('/')[1] ?? '')
const item = computed(() => itemOf(kind.value, code.value))
const year = computed(() => years.value.find(each => `time/${each.year}` === chosen.value))
const isKnown = computed(
  () =>
    [HOURS, FILE, OUTLINES, REPLIES, PUBLIC, DISTRICT, DEPARTMENTS, OFFERS, BUILDINGS].includes(chosen.value) ||
    code.value === NEW ||
    !!item.value ||
    !!year.value,
)

const planned = computed(
  () => new Map(changes.value.filter(each => !each.version).map(each => [keyOf(each.kind, each.code), each.on])),
)
const rows = computed<Row[]>(() => {
  const typed = search.value.trim().toLowerCase()
  const found =
    kind.value === 'time'
      ? timeRows()
      : (items.value ?? []).filter(each => each.kind === kind.value && (withClosed.value || !each.isClosed)).map(rowOf)
  return found.filter(each => `${each.name} ${each.hint} ${each.key}`.toLowerCase().includes(typed))
})

function rowOf({ key, value, isClosed }: Item): Row {
  const day = planned.value.get(key)
  const hints = [
    'tier' in value ? (value.street ?? (value.tier === 'grid' && nameOfCode('place', value.parent!))) : value.code,
    'department' in value && value.department && nameOf(itemOf('department', value.department)?.value),
    'limit' in value && value.limit && formatLimit(value.limit),
  ]
  return {
    key,
    name: nameOf(value),
    hint: hints.filter(Boolean).join(' · '),
    state: isClosed ? t.closed : day ? t.planned(formatFullDate(day)) : '',
    waits: !isClosed && !!day,
  }
}

const timeRows = (): Row[] => [
  { key: HOURS, name: t.hours, hint: years.value[0]?.working_hours ?? '' },
  ...years.value.map(each => ({
    key: `time/${each.year}`,
    name: t.days(each.year),
    hint: t.workingDays(each.working_days),
    state: each.provisional ? t.provisionalShort : '',
    waits: each.provisional,
  })),
]

async function load() {
  await loading.run(() => readReference())
}
void load()

async function saved(of: string) {
  await load()
  if (code.value === NEW) choose(keyOf(kind.value, of))
}

async function removed() {
  choose('')
  await load()
}
watch(chosen, key => (kind.value = kindOf(key) ?? kind.value))
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <select v-model="kind" class="input" :aria-label="t.kind">
          <option v-for="(name, value) in t.kinds" :key="value" :value="value">{{ name }}</option>
        </select>
        <SearchField v-model="search" :label="t.find" is-local />
        <div class="actions">
          <button v-if="kind === 'category' || kind === 'place'" type="button" class="button" @click="choose(keyOf(kind, NEW))">{{ t.add }}</button>
          <button v-if="kind === 'category'" type="button" class="button" @click="choose(OFFERS)">{{ t.offers }}</button>
          <button type="button" class="button" @click="choose(FILE)">{{ t.fromFile }}</button>
          <ActionMenu>
            <button type="button" class="button" @click="choose(BUILDINGS)">{{ t.buildings }}</button>
            <button type="button" class="button" @click="choose(OUTLINES)">{{ outlines.title }}</button>
            <button type="button" class="button" @click="choose(REPLIES)">{{ t.replies }}</button>
            <button type="button" class="button" @click="choose(PUBLIC)">{{ nearby.categories }}</button>
            <button type="button" class="button" @click="choose(DISTRICT)">{{ ofDistrict.title }}</button>
            <button type="button" class="button" @click="choose(DEPARTMENTS)">{{ t.manageDepartments }}</button>
            <a class="button" href="/desk/danger-rules">{{ t.dangerRules }}</a>
          </ActionMenu>
        </div>
        <div class="count">
          <span class="soft" role="status">{{ items ? t.count(rows.length) : '' }}</span>
          <label class="soft"><input v-model="withClosed" type="checkbox"> {{ t.showClosed }}</label>
        </div>
      </div>
      <div v-if="loading.error" class="aside"><ErrorMessage :error="loading.error" /><button type="button" class="button" @click="load">{{ words.tryAgain }}</button></div>
      <p v-else-if="!items" class="aside">{{ words.loading }}</p>
      <p v-else-if="!rows.length" class="aside" data-empty>{{ t.nothingFound }}</p>
      <Rows v-else :rows="rows" :chosen="chosen" @choose="choose" />
    </template>

    <p v-if="!items || !isKnown" class="aside">{{ items ? t.choose : loading.error || words.loading }}</p>
    <FilePage v-else-if="chosen === FILE" @saved="load" />
    <Departments v-else-if="chosen === DEPARTMENTS" @saved="load" />
    <article v-else-if="chosen === OUTLINES" class="page">
      <header><h2>{{ outlines.title }}</h2></header>
      <OutlineFile />
    </article>
    <Buildings v-else-if="chosen === BUILDINGS" />
    <Offers v-else-if="chosen === OFFERS" />
    <ReadyTexts v-else-if="chosen === REPLIES" />
    <PublicCategories v-else-if="chosen === PUBLIC" />
    <article v-else-if="chosen === DISTRICT" class="page">
      <header><h2>{{ ofDistrict.title }}</h2></header>
      <DistrictForm @saved="load" />
    </article>
    <Hours v-else-if="chosen === HOURS" @saved="load" />
    <Year v-else-if="year" :key="year.year" :year="year" @saved="load" />
    <ItemPage v-else-if="kind !== 'time'" :key="keyOf(kind, code)" :kind="kind" :item="item" @saved="saved" @removed="removed" />
  </Panes>
</template>

<style scoped>
.actions {
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: var(--gap-2);
}
.actions > .button {
  flex: 1 0 auto;
}
</style>
