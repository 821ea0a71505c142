<script setup lang="ts">
import { computed, ref } from 'vue'
import { hasRole } from '../../session/session'
import SearchField from '../../ui/SearchField.vue'
import CallResults from '../calls/CallResults.vue'
import { parseCaseNumber } from '../calls/caseNumber'
import CaseProgress from '../calls/CaseProgress.vue'
import QuestionResults from '../calls/QuestionResults.vue'
import Frame from '../Frame.vue'
import HistoricalResults from '../tickets/HistoricalResults.vue'
import CentreContacts from './CentreContacts.vue'
import { useLastSearch } from './lastSearch'
import { t } from './words'

// Finds a report when its caller asks about progress.

const search = useLastSearch()
const questions = ref<InstanceType<typeof QuestionResults>>()
const historical = ref<InstanceType<typeof HistoricalResults>>()
const caseNumber = computed(() => (hasRole('hotline') ? parseCaseNumber(search.value) : ''))
const emptyText = computed(() => {
  if (caseNumber.value || questions.value?.hasResults || historical.value?.hasFound) return ''
  return search.value ? t.notFound : t.noCalls
})
</script>

<template>
  <Frame :title="t.find">
    <article class="page">
      <header>
        <h2>{{ t.find }}</h2>
        <p class="soft">{{ t.findHow }}</p>
        <SearchField v-model="search" :label="t.findBy" autofocus />
      </header>
      <section>
        <p v-if="/^\d{6}$/.test(search)" role="status">{{ t.digitsRepeat }}</p>
        <CallResults :key="search" :search="search" :empty-text="emptyText">
          <template #empty><CaseProgress v-if="caseNumber" :key="caseNumber" :number="caseNumber" /></template>
        </CallResults>
      </section>
      <QuestionResults ref="questions" :search="search" />
      <div><HistoricalResults ref="historical" :search="search" /></div>
      <div v-if="search && !caseNumber && hasRole('hotline')"><CentreContacts /></div>
    </article>
  </Frame>
</template>

<style scoped>
header {
  padding-top: var(--gap-4);
}
section,
div {
  grid-column: 1 / -1;
}
</style>
