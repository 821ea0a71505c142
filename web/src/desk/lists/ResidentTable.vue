<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, onActivated, onDeactivated, ref, watch } from 'vue'
import RegisterLink from '../../district/RegisterLink.vue'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { canDownload } from '../../lib/capabilities'
import { wideScreen } from '../../router/router'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import ColumnChooser from './ColumnChooser.vue'
import { countMissing, toTable } from './columns'
import CountsTable from './CountsTable.vue'
import { emptyFilter, type FilterValues } from './filter'
import NumberTiles from './NumberTiles.vue'
import PeopleFilterFields from './PeopleFilterFields.vue'
import { useResidentList } from './residentList'
import SavedViews from './SavedViews.vue'
import ScrollingTable from './ScrollingTable.vue'
import { t } from './words'

/** The numbers and lists of the residents `within` a community or some grids. */
defineProps<{ title: string; within: string[] }>()

const ApprovalFields = defineAsyncComponent(() => import('./ApprovalFields.vue'))

const PAGE_SIZE = 100
const { form, isFiltered, totals, counts, listing, notice, load, exportList, refresh } = useResidentList()
const { values } = form
const { data: matches, error: countError } = counts
const shownCount = ref(PAGE_SIZE)
watch(listing, () => (shownCount.value = PAGE_SIZE))
// The column of approvals comes and goes with the service that it is about.
watch(
  () => !!values.filter.service,
  hasService => {
    const isShown = values.columns.some(({ source }) => source === 'approved')
    if (hasService && !isShown) values.columns.push({ source: 'approved' })
    if (!hasService) values.columns = values.columns.filter(({ source, heading }) => source !== 'approved' || heading)
  },
)
const unmatched = computed(() => values.columns.flatMap(({ source, heading }) => (!source && heading) || []))
const reported = computed(() => {
  const { rows = [], columns = [] } = listing.value ?? {}
  const nameAt = columns.findIndex(each => each === 'name')
  return rows.flatMap((row, at) =>
    row.reported ? t.reportedRow(at + 1, row.cells[nameAt] ?? '', t.reported[row.reported]) : [],
  )
})
const applyFilter = (filter: Partial<FilterValues>) =>
  (values.filter = { ...emptyFilter(), ...filter, needs: [...(filter.needs ?? [])] })

const wantsFile = ref(false)
const result = ref<HTMLElement>()
async function submit() {
  await (wantsFile.value ? exportList() : load())
  await nextTick()
  if (!wantsFile.value && !wideScreen.matches) result.value?.scrollIntoView()
  // Keeps the draft, so that a reload loses neither the filter nor pasted columns.
  return false
}

let wasHidden = false
onDeactivated(() => (wasHidden = true))
onActivated(() => wasHidden && refresh())
</script>

<template>
  <div class="stack">
    <header class="wrap">
      <h2>{{ title }}</h2>
      <SavedViews v-model:filter="values.filter" v-model:columns="values.columns" />
    </header>
    <NumberTiles :numbers="totals" @choose="applyFilter" />
    <details class="fold" :open="wideScreen.matches">
      <summary>{{ t.filters }}</summary>
      <PeopleFilterFields v-model="values.filter" :within="within" />
      <ApprovalFields v-if="hasRole('clerk')" v-model="values.filter" />
    </details>
    <div class="wrap toolbar">
      <p class="label" role="status">{{ matches && t.matches(matches.total.people ?? 0) }}</p>
      <button v-if="isFiltered" type="button" class="button plain" @click="applyFilter({})">{{ t.clear }}</button>
      <ColumnChooser v-model="values.columns" />
    </div>
    <ErrorMessage :error="countError" />
    <p v-if="unmatched.length" class="soft">{{ t.unmatched(unmatched) }}</p>
    <AppForm :form="form" :action="submit" class="purpose">
      <ChoiceField
        v-model="values.purpose"
        name="purpose"
        :label="t.purpose"
        :hint="t.purposeHint"
        :options="t.purposes"
        required
      />
      <template #buttons="{ disabled }">
        <button class="button main" :disabled="disabled" @click="wantsFile = false">{{ t.show }}</button>
        <button v-if="canDownload" class="button" :disabled="disabled" @click="wantsFile = true">{{ t.export }}</button>
      </template>
    </AppForm>
    <p v-if="notice" role="status">{{ notice }}</p>
    <div v-if="listing?.rows.length" ref="result">
      <div v-if="reported.length" class="card" role="alert">
        <strong>{{ t.verifyFirst }}</strong>
        <p v-for="line in reported" :key="line">{{ line }}</p>
      </div>
      <p v-for="{ heading, count } in countMissing(listing, values.columns)" :key="heading">
        {{ t.missing(heading, count) }}
      </p>
      <ScrollingTable
        v-slot="{ cell, row, column }"
        :label="t.title"
        v-bind="toTable(listing, values.columns, shownCount)"
      >
        <RegisterLink v-if="values.columns[column]?.source === 'name'" :person="listing.rows[row]!.person_id">
          {{ cell }}
        </RegisterLink>
        <a v-else-if="cell && values.columns[column]?.source.endsWith('phone')" :href="`tel:${cell}`">{{ cell }}</a>
        <template v-else>{{ cell }}</template>
      </ScrollingTable>
      <button v-if="listing.rows.length > shownCount" type="button" class="button" @click="shownCount += PAGE_SIZE">
        {{ t.showMore(listing.rows.length - shownCount) }}
      </button>
    </div>
    <CountsTable
      v-else-if="matches?.grids.length"
      :places="matches.grids.map(({ grid, numbers }) => ({ code: grid, numbers }))"
    />
    <p v-else-if="matches" class="soft">{{ t.nobody }}</p>
  </div>
</template>

<style scoped>
h2 {
  font-size: var(--size-xl);
}
h2,
.toolbar > p {
  margin-right: auto;
}
.toolbar {
  padding-top: var(--gap-3);
  border-top: 1px solid var(--hair);
}
@media (min-width: 60rem) {
  .fold[open] > summary {
    display: none;
  }
  .purpose {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
}
</style>
