<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { attempt } from '../../api/attempt'
import { nameOf, words } from '../../words/words'
import { useChoice } from '../choice'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { dayOf } from '../staff'
import { changes, itemOf, items, keyOf, readReference, years, type Item, type Kind } from './data'
import FilePage from './File.vue'
import Hours from './Hours.vue'
import ItemPage from './ItemPage.vue'
import ReadyTexts from './ReadyTexts.vue'
import { said } from './words'
import Year from './Year.vue'

const HOURS = 'time/hours'
const FILE = 'file'
const REPLIES = 'replies'
const NEW = 'new'

const { chosen, choose } = useChoice()
const kindOf = (key: string) => (key.split('/')[0]! in said.kinds ? (key.split('/')[0] as Kind | 'time') : null)
const kind = ref<Kind | 'time'>(kindOf(chosen.value) ?? 'category')
const wanted = ref('')
const withClosed = ref(false)
const loading = attempt({ concurrent: true })

const code = computed(() => chosen.value.split('/')[1] ?? '')
const item = computed(() => itemOf(kind.value, code.value))
const year = computed(() => years.value.find(each => `time/${each.year}` === chosen.value))
const isKnown = computed(() => [HOURS, FILE, REPLIES].includes(chosen.value) || code.value === NEW || !!item.value || !!year.value)

const planned = computed(() => new Map(changes.value.filter(each => !each.version).map(each => [keyOf(each.kind, each.code), each.on])))
const rows = computed<Row[]>(() => {
  const typed = wanted.value.trim().toLowerCase()
  const found = kind.value === 'time' ? timeRows() : (items.value ?? []).filter(each => each.kind === kind.value && (withClosed.value || !each.isClosed)).map(rowOf)
  return found.filter(each => `${each.name} ${each.hint} ${each.key}`.toLowerCase().includes(typed))
})

function rowOf({ key, value, isClosed }: Item): Row {
  const day = planned.value.get(key)
  const hints = ['department' in value && value.department && nameOf(itemOf('department', value.department)?.value), 'limit' in value && value.limit?.replace(/(\d+)(\D+)/, (_, n, unit) => said.within(n, unit))]
  return {
    key,
    name: nameOf(value),
    hint: [value.code, ...hints].filter(Boolean).join(' · '),
    state: isClosed ? said.closed : day ? said.planned(dayOf(day)) : '',
    waits: !isClosed && !!day,
  }
}

const timeRows = (): Row[] => [
  { key: HOURS, name: said.hours, hint: years.value[0]?.working_hours ?? '' },
  ...years.value.map(each => ({
    key: `time/${each.year}`, name: said.days(each.year), hint: said.workingDays(each.working_days), state: each.provisional ? said.provisionalShort : '', waits: each.provisional,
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
watch(chosen, key => (kind.value = kindOf(key) ?? kind.value))
</script>

<template>
  <Panes :title="said.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <select v-model="kind" class="input" :aria-label="said.kind">
          <option v-for="(name, value) in said.kinds" :key="value" :value="value">{{ name }}</option>
        </select>
        <input v-model="wanted" class="input" type="search" :aria-label="said.find" :placeholder="said.find">
        <div class="actions">
          <button v-if="kind === 'category' || kind === 'place'" type="button" class="button" @click="choose(keyOf(kind, NEW))">{{ said.add }}</button>
          <button type="button" class="button" @click="choose(FILE)">{{ said.fromFile }}</button>
          <button type="button" class="button" @click="choose(REPLIES)">{{ said.replies }}</button>
          <a class="button" href="/desk/danger-rules">{{ said.dangerRules }}</a>
        </div>
        <div class="count">
          <span class="soft" role="status">{{ items ? said.count(rows.length) : '' }}</span>
          <label class="soft"><input v-model="withClosed" type="checkbox"> {{ said.showClosed }}</label>
        </div>
      </div>
      <div v-if="loading.fault" class="aside"><p class="fault" role="alert">{{ loading.fault }}</p><button type="button" class="button" @click="load">{{ words.tryAgain }}</button></div>
      <p v-else-if="!items" class="aside">{{ words.loading }}</p>
      <p v-else-if="!rows.length" class="aside">{{ said.nothingFound }}</p>
      <Rows v-else :rows="rows" :chosen="chosen" @choose="choose" />
    </template>

    <p v-if="!items || !isKnown" class="aside">{{ items ? said.choose : loading.fault || words.loading }}</p>
    <FilePage v-else-if="chosen === FILE" @saved="load" />
    <ReadyTexts v-else-if="chosen === REPLIES" />
    <Hours v-else-if="chosen === HOURS" @saved="load" />
    <Year v-else-if="year" :key="year.year" :year="year" @saved="load" />
    <ItemPage v-else-if="kind !== 'time'" :key="chosen" :kind="kind" :item="item" @saved="saved" />
  </Panes>
</template>

<style scoped>
.actions {
  display: flex;
  gap: var(--gap-2);
}
.actions .button {
  flex: 1;
}
</style>
