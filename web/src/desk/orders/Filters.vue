<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { afterPageLoads } from '../../api/pageLoad'
import { url } from '../../api/routes'
import type { SavedFilter } from '../../api/types'
import { communities, findStreet, readNames, streets } from '../../district/names'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { isOffered } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import { t as queueWords } from '../queue/words'
import { t } from './words'

const CategoryField = defineAsyncComponent(() => import('../../pickers/CategoryField.vue'))
const SaveFilterForm = defineAsyncComponent(() => import('./SaveFilterForm.vue'))

/** Filters a department's orders by view, place and category, and manages the user's saved filters. */
const props = defineProps<{
  /** The built-in filters. The first is the default. */
  views: Record<string, { name: string; parameters: Record<string, string> }>
}>()
const parameters = defineModel<Record<string, string>>({ required: true })

/** Compare two filters, ignoring their sort order. */
const isSameFilter = (a: Record<string, string>, b: Record<string, string>): boolean =>
  Object.keys({ ...a, ...b }).every(key => key === 'order' || a[key] === b[key])

const LIST = 'department_orders'
const SAVED_PREFIX = 'saved '
const [defaultView] = Object.keys(props.views) as [string]
const view = ref(defaultView)
const place = ref('')
const street = ref('')
const category = ref('')
const isDialogOpen = ref(false)
const deleting = useAction({ concurrent: true })
const savedFilters = ref<SavedFilter[]>([])

const placeOptions = computed(() =>
  communities.value.filter(each => isOffered(each) && (!street.value || each.parent === street.value)),
)
const currentFilter = computed(() => ({
  ...(props.views[view.value] ?? props.views[defaultView]!).parameters,
  ...(place.value && { community: place.value }),
  ...(street.value && { street: street.value }),
  ...(category.value && { category: category.value }),
}))
const hasCriteria = computed(() => !!(street.value || place.value || category.value))
watch(currentFilter, filter => {
  if (!isSameFilter(filter, parameters.value)) parameters.value = filter
})

const loadSavedFilters = async () => {
  const page = await api.get('/me/filters').catch(() => null)
  if (page) savedFilters.value = page.items.filter(({ list }) => list === LIST)
}
void readNames()
void afterPageLoads().then(loadSavedFilters)

/** The drop-down's value: the saved filter that matches the current criteria, or else the view. */
const selectedOption = computed({
  get() {
    const match = savedFilters.value.find(filter => isSameFilter(filter.parameters, currentFilter.value))
    return match ? SAVED_PREFIX + match.name : view.value
  },
  set(option) {
    const match = savedFilters.value.find(filter => SAVED_PREFIX + filter.name === option)
    if (match) applyFilter(match)
    else view.value = option
  },
})

function applyFilter(filter: SavedFilter) {
  const { community: savedPlace, street: savedStreet, category: savedCategory, ...rest } = filter.parameters
  street.value = findStreet(savedStreet)?.code ?? savedStreet ?? ''
  place.value = savedPlace ?? ''
  category.value = savedCategory ?? ''
  view.value = Object.keys(props.views).find(key => isSameFilter(props.views[key]!.parameters, rest)) ?? defaultView
  isDialogOpen.value = false
}

const deleteFilter = (name: string) =>
  deleting.run(() => api.delete(url('/me/filters/{name}', { name })).then(loadSavedFilters))

function clear() {
  street.value = place.value = category.value = ''
}
</script>

<template>
  <div class="filters">
    <select v-model="selectedOption" class="input" :aria-label="t.filters">
      <option v-for="(each, key) in views" :key="key" :value="key">{{ each.name }}</option>
      <optgroup v-if="savedFilters.length" :label="t.savedFilters">
        <option v-for="each in savedFilters" :key="each.name" :value="SAVED_PREFIX + each.name">{{ each.name }}</option>
      </optgroup>
    </select>
    <button type="button" class="button" :class="{ narrow: hasCriteria }" @click="isDialogOpen = true">
      {{ t.filters }}
    </button>
    <Sheet v-model="isDialogOpen" :title="t.filters">
      <div class="fields">
        <select
          v-if="streets.length || street"
          v-model="street"
          class="input"
          :aria-label="t.street"
          @change="place = ''"
        >
          <option value="">{{ t.everyStreet }}</option>
          <option v-for="each in streets" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
        <select v-model="place" class="input" :aria-label="t.community">
          <option value="">{{ t.everyCommunity }}</option>
          <PlaceOptions :places="placeOptions" />
        </select>
        <CategoryField v-model="category" :label="queueWords.category" hide-label with-groups :none="t.everyCategory" />
        <button v-if="hasCriteria" type="button" class="button plain clear" @click="clear">{{ t.clear }}</button>
      </div>
      <h3>{{ t.savedFilters }}</h3>
      <p v-if="!savedFilters.length" class="soft">{{ t.noSaved }}</p>
      <ul v-else>
        <li v-for="each in savedFilters" :key="each.name">
          <button type="button" class="button plain" @click="applyFilter(each)">{{ each.name }}</button>
          <button type="button" class="button plain" :aria-label="t.forget(each.name)" @click="deleteFilter(each.name)">
            ×
          </button>
        </li>
      </ul>
      <SaveFilterForm :filter="{ list: LIST, parameters: currentFilter }" @saved="loadSavedFilters" />
      <ErrorMessage :error="deleting.error" />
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
  margin-top: var(--gap-3);
}
</style>
