<script setup lang="ts">
import { computed, ref } from 'vue'
import { hasRole } from '../../session/session'
import SearchField from '../../ui/SearchField.vue'
import Found from '../calls/Found.vue'
import { wholeNumber } from '../calls/number'
import Progress from '../calls/Progress.vue'
import Questions from '../calls/Questions.vue'
import Frame from '../Frame.vue'
import Historical from '../tickets/Historical.vue'
import AskCentre from './AskCentre.vue'
import { useLastSearch } from './lastSearch'
import { t } from './words'

/** Somebody rings again and asks what became of their report. */
const search = useLastSearch()
const questions = ref<InstanceType<typeof Questions>>()
const historical = ref<InstanceType<typeof Historical>>()
const number = computed(() => (hasRole('hotline') ? wholeNumber(search.value) : ''))
const nothing = computed(() => {
  if (number.value || questions.value?.hasFound || historical.value?.hasFound) return ''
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
        <Found :key="search" :search="search" :nothing="nothing">
          <template #otherwise><Progress v-if="number" :key="number" :number="number" /></template>
        </Found>
      </section>
      <Questions ref="questions" :search="search" />
      <div><Historical ref="historical" :search="search" /></div>
      <div v-if="search && !number && hasRole('hotline')"><AskCentre /></div>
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
