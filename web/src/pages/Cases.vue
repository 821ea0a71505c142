<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { searchUrl, useListQuery } from '../api/listQuery'
import { url } from '../api/routes'
import { listSections } from '../desk/desks'
import { t as deskWords } from '../desk/frame/words'
import ChoiceField from '../forms/ChoiceField.vue'
import StaffCaseRows from '../phone/StaffCaseRows.vue'
import Frame from '../phone/Frame.vue'
import { t as orderWords } from '../phone/orders/words'
import { hasRole } from '../session/session'
import Listing from '../ui/Listing.vue'
import SearchField from '../ui/SearchField.vue'
import { words } from '../words/words'
import { t } from './words'

// The staff's list of cases on a phone, with a search and a filter by stage.

const WaitingHandover = defineAsyncComponent(() => import('../elections/office/WaitingHandover.vue'))

const STATES = ['reported', 'in_progress', 'answered', 'closed']
const stages = computed(() => [
  { value: '', label: t.allStates },
  ...STATES.map(value => ({ value, label: words.states[value]! })),
])
const stage = ref('')
const search = ref('')
const casesQuery = useListQuery(() =>
  search.value
    ? searchUrl('/cases', search.value, stage.value ? { state: stage.value } : {})
    : url('/cases', { state: stage.value || null }),
)
const sections = listSections()
</script>

<template>
  <Frame :title="words.cases">
    <WaitingHandover v-if="hasRole('committee')" />
    <section class="wrap desks" :aria-label="deskWords.desk">
      <a v-for="each in sections" :key="each.to" class="button" :href="each.to">{{ deskWords.sections[each.name] }}</a>
    </section>
    <SearchField v-model="search" :label="orderWords.find" />
    <ChoiceField v-model="stage" class="stages" :label="words.cases" hide-label :options="stages" />
    <Listing :query="casesQuery" :empty="!casesQuery.data.value?.items.length" :empty-text="t.noCases">
      <StaffCaseRows :page="casesQuery.data.value" grids />
    </Listing>
  </Frame>
</template>

<style scoped>
.desks,
.stages {
  margin-block: var(--gap-3) var(--gap-4);
}
</style>
