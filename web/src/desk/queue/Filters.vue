<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { afterPageLoads } from '../../api/answers'
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { SavedFilter } from '../../api/types'
import { communities, readNames, streets } from '../../district/names'
import { account, categories, isOffered, places } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import { t } from './words'

/** What a list shows: one of its views, a place, a category; and what somebody has saved of these. */
const props = defineProps<{
  list: 'cases' | 'orders' | 'department_orders'
  views: Record<string, { name: string; parameters: Record<string, string> }>
  /** What the list is narrowed by. */
  by: 'community' | 'grid'
}>()
const parameters = defineModel<Record<string, string>>({ required: true })

/** Whether two filters show the same, in whatever order. */
const isSame = (one: Record<string, string>, other: Record<string, string>): boolean =>
  Object.keys({ ...one, ...other }).every(key => key === 'order' || one[key] === other[key])

const SAVED = 'saved '
const [first] = Object.keys(props.views) as [string]
const view = ref(first)
const place = ref('')
const street = ref('')
const category = ref('')
const name = ref('')
const narrowing = ref(false)
const sending = useAction({ concurrent: true })
const saved = ref<SavedFilter[]>([])

const own = account.value?.community
const offered = computed(() => {
  const grids = places.value.filter(({ tier, parent }) => tier === 'grid' && (!own || parent === own))
  return (props.by === 'community' ? communities.value : grids).filter(
    each => isOffered(each) && (!street.value || each.street === street.value),
  )
})
const kinds = computed(() => categories.value.filter(each => each.parent && isOffered(each)))
const chosen = computed(() => ({
  ...(props.views[view.value] ?? props.views[first]!).parameters,
  ...(place.value && { [props.by]: place.value }),
  ...(street.value && { street: street.value }),
  ...(category.value && { category: category.value }),
}))
const isNarrow = computed(() => !!(street.value || place.value || category.value))
watch(chosen, wanted => {
  if (!isSame(wanted, parameters.value)) parameters.value = wanted
})

const readSaved = async () => {
  const found = await api.get('/me/filters').catch(() => null)
  if (found) saved.value = found.items.filter(({ list }) => list === props.list)
}
void readNames()
void afterPageLoads().then(readSaved)

/** One choice for both: the views of the list, and one's own. */
const shown = computed({
  get: () => SAVED + saved.value.find(each => isSame(each.parameters, chosen.value))?.name,
  set: wanted => open(wanted),
})
const selected = computed({
  get: () => (saved.value.some(each => SAVED + each.name === shown.value) ? shown.value : view.value),
  set: open,
})

function open(wanted: string) {
  const kept = saved.value.find(each => SAVED + each.name === wanted)
  if (!kept) return void (view.value = wanted)
  const { [props.by]: where = '', street: office = '', category: what = '', ...rest } = kept.parameters
  street.value = office
  place.value = where
  category.value = what
  view.value = Object.keys(props.views).find(key => isSame(props.views[key]!.parameters, rest)) ?? first
}

const change = (action: () => Promise<unknown>) => sending.run(() => action().then(readSaved))
const pathOf = (of: string) => url('/me/filters/{name}', { name: of })
const save = () =>
  change(async () => {
    await api.put(pathOf(name.value.trim()), { list: props.list, parameters: chosen.value })
    name.value = ''
  })
const forget = (of: string) => change(() => api.delete(pathOf(of)))

function clear() {
  street.value = place.value = category.value = ''
}
</script>

<template>
  <div class="filters">
    <select v-model="selected" class="input" :aria-label="t.filters">
      <option v-for="(each, key) in views" :key="key" :value="key">{{ each.name }}</option>
      <optgroup v-if="saved.length" :label="t.savedFilters">
        <option v-for="each in saved" :key="each.name" :value="SAVED + each.name">{{ each.name }}</option>
      </optgroup>
    </select>
    <button type="button" class="button" :class="{ narrow: isNarrow }" @click="narrowing = true">{{ t.filters }}</button>
    <Sheet v-model="narrowing" :title="t.filters">
      <div class="fields">
        <select v-if="by === 'community' && (streets.length || street)" v-model="street" class="input" :aria-label="t.street" @change="place = ''">
          <option value="">{{ t.everyStreet }}</option>
          <option v-for="each in streets" :key="each" :value="each">{{ each }}</option>
        </select>
        <select v-model="place" class="input" :aria-label="t.place">
          <option value="">{{ by === 'community' ? t.everyCommunity : t.everyPlace }}</option>
          <option v-for="each in offered" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
        <select v-model="category" class="input" :aria-label="t.category">
          <option value="">{{ t.everyCategory }}</option>
          <option v-for="each in kinds" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
        <button v-if="isNarrow" type="button" class="button plain clear" @click="clear">{{ t.clear }}</button>
      </div>
      <h3>{{ t.savedFilters }}</h3>
      <p v-if="!saved.length" class="soft">{{ t.noSaved }}</p>
      <ul v-else>
        <li v-for="each in saved" :key="each.name">
          <button type="button" class="button plain" @click="open(SAVED + each.name), (narrowing = false)">{{ each.name }}</button>
          <button type="button" class="button plain" :aria-label="t.forget(each.name)" @click="forget(each.name)">×</button>
        </li>
      </ul>
      <form @submit.prevent="save">
        <input v-model="name" class="input" :aria-label="t.saveAs" :placeholder="t.filterNameHow(SavedFilterLimits.name.maxlength)" v-bind="SavedFilterLimits.name" required>
        <button class="button">{{ t.saveAs }}</button>
      </form>
      <ErrorMessage :error="sending.error" />
    </Sheet>
  </div>
</template>

<style scoped>
.filters {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) auto;
}
.narrow {
  border-color: var(--river);
  background: var(--river-pale);
  color: var(--river-deep);
}
.fields {
  display: grid;
  gap: var(--gap-3);
}
.clear {
  justify-self: start;
}
h3 {
  margin: var(--gap-6) 0 var(--gap-2);
  font-size: var(--size-m);
}
li {
  display: flex;
  justify-content: space-between;
  border-top: 1px solid var(--line);
}
form {
  display: grid;
  gap: var(--gap-2);
  margin-top: var(--gap-3);
  grid-template-columns: minmax(0, 1fr) auto;
}
</style>
