<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch, type Component } from 'vue'
import { read } from '../../api/answers'
import { useChoice } from '../../router/choice'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { readOperations } from '../operations/state'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import Backup from './Backup.vue'
import Calendar from './Calendar.vue'
import Messages from './Messages.vue'
import Onward from './Onward.vue'
import Overview from './Overview.vue'
import './setup.css'
import { nextAfter, progressOf, type Step } from './steps'
import Vacancies from './Vacancies.vue'
import { t } from './words'

/** 开通: the steps from an empty installation to the first report, and how far each is. */
const FORMS: Partial<Record<Step, Component>> = {
  district: defineAsyncComponent(() => import('../district/DistrictForm.vue')),
  places: defineAsyncComponent(() => import('../reference/File.vue')),
  departments: defineAsyncComponent(() => import('../departments/Departments.vue')),
  staff: defineAsyncComponent(() => import('../staffing/StaffFile.vue')),
  outlines: defineAsyncComponent(() => import('../outlines/OutlineFile.vue')),
}
const Import = defineAsyncComponent(() => import('../imports/Import.vue'))
const LINKS: Partial<Record<Step, [href: string, name: () => string]>> = {
  places: ['/reference#place/', () => t.toPlaces],
  departments: ['/reference', () => t.toCategories],
  staff: ['/accounts', () => t.toAccounts],
}

const { chosen, choose } = useChoice()
const setup = read(() => '/setup', { isPrivate: true })
const district = read(() => '/district')
const operations = readOperations()
const isUnsaved = ref(false)
watch(chosen, () => (isUnsaved.value = false))
const refresh = () => Promise.all([setup.refresh(), district.refresh()])

const facts = computed(
  () =>
    setup.answer.value &&
    district.answer.value && {
      setup: setup.answer.value,
      district: nameOf(district.answer.value),
      backedUpAt: operations.answer.value?.backed_up_at ?? null,
    },
)
const progress = computed(() => (facts.value ? progressOf(facts.value) : []))
const current = computed(() => progress.value.find(({ step }) => step === chosen.value))
const next = computed(() => nextAfter(current.value?.step ?? null, progress.value))
const link = computed(() => current.value && LINKS[current.value.step])
const rows = computed<Row[]>(() =>
  progress.value.map(({ step, isDone, summary }, index) => ({
    key: step,
    name: `${index + 1}. ${t.names[step]}`,
    hint: summary || t.hints[step],
    state: isDone ? t.done : t.toDo,
    waits: !isDone,
  })),
)

function open(step: string) {
  choose(step)
  void refresh()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!current" @back="open('')">
    <template #list>
      <div v-if="facts" class="tools">
        <p role="status">{{ t.progress(progress.filter(each => each.isDone).length, progress.length) }}</p>
        <progress :value="progress.filter(each => each.isDone).length" :max="progress.length" :aria-label="t.title" />
      </div>
      <Rows v-if="facts" :rows="rows" :chosen="chosen" @choose="open" />
      <Listing v-else :reading="setup.answer.value ? district : setup" :empty="false" nothing="" />
    </template>

    <template v-if="facts">
      <Overview v-if="!current" :setup="facts.setup" :next="next" @open="open" />
      <div v-else-if="current.after" class="aside">
        <p>{{ t.first(t.names[current.after]) }}</p>
        <button type="button" class="button main" @click="open(current.after)">{{ t.goTo(t.names[current.after]) }}</button>
      </div>
      <template v-else>
        <Calendar v-if="current.step === 'calendar'" v-model:unsaved="isUnsaved" />
        <Messages v-else-if="current.step === 'messages'" :channels="facts.setup.channels" />
        <Backup v-else-if="current.step === 'backup'" :summary="current.summary" />
        <Import v-else-if="current.step === 'residents'" @saved="refresh" />
        <div v-else :key="current.step" class="page">
          <header v-if="current.step !== 'departments' && current.step !== 'staff'"><h2>{{ t.names[current.step] }}</h2></header>
          <div class="advice"><component :is="FORMS[current.step]" v-bind="current.step === 'places' ? { only: 'places' } : {}" @saved="refresh" /></div>
        </div>
        <Onward :key="`after ${current.step}`" :progress="current" :next="next" :unsaved="isUnsaved" :ticked="refresh" @open="open">
          <Vacancies v-if="current.step === 'staff' && facts.setup.staff > 1" :setup="facts.setup" />
          <p v-if="link"><a :href="link[0]">{{ link[1]() }}</a></p>
        </Onward>
      </template>
    </template>
  </Panes>
</template>

<style scoped>
/* The forms have margins for pages of their own. */
.page .advice > :deep(*) {
  width: 100%;
  margin: 0;
  padding: 0;
}
progress {
  width: 100%;
  height: 0.5rem;
  accent-color: var(--river);
}
</style>
