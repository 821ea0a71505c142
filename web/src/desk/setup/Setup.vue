<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch, type Component } from 'vue'
import { useQuery } from '../../api/query'
import { useChoice } from '../../router/choice'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { readOperations } from '../operations/state'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import BackupStep from './BackupStep.vue'
import CalendarStep from './CalendarStep.vue'
import ChannelsStep from './ChannelsStep.vue'
import Overview from './Overview.vue'
import StepFooter from './StepFooter.vue'
import { nextOpenStep, checklistProgress, type Step } from './steps'
import Vacancies from './Vacancies.vue'
import { t } from './words'

// 开通: the checklist that takes a new installation to its first report.

const FORMS: Partial<Record<Step, Component>> = {
  district: defineAsyncComponent(() => import('../district/DistrictForm.vue')),
  places: defineAsyncComponent(() => import('../reference/FileImport.vue')),
  departments: defineAsyncComponent(() => import('./DepartmentsStep.vue')),
  staff: defineAsyncComponent(() => import('../staffing/StaffFile.vue')),
  outlines: defineAsyncComponent(() => import('../outlines/OutlineFile.vue')),
}
const Import = defineAsyncComponent(() => import('../imports/Import.vue'))
const LINKS: Partial<Record<Step, { href: string; label: () => string }>> = {
  places: { href: '/reference#place/', label: () => t.toPlaces },
  departments: { href: '/reference', label: () => t.toCategories },
  staff: { href: '/accounts', label: () => t.toAccounts },
}

const { chosen, choose } = useChoice()
const setupQuery = useQuery(() => '/setup')
const districtQuery = useQuery(() => '/district')
const operationsQuery = readOperations()
const isUnsaved = ref(false)
watch(chosen, () => (isUnsaved.value = false))
const refresh = () => Promise.all([setupQuery.refresh(), districtQuery.refresh()])

const offsiteBackupAt = computed(() => {
  const { problems, backed_up_at: at = null } = operationsQuery.data.value ?? {}
  return problems?.some(({ alert }) => alert === 'NoOffsiteBackup') ? null : at
})
const setupState = computed(
  () =>
    setupQuery.data.value &&
    districtQuery.data.value && {
      setup: setupQuery.data.value,
      district: nameOf(districtQuery.data.value),
      backedUpAt: offsiteBackupAt.value,
    },
)
const progress = computed(() => (setupState.value ? checklistProgress(setupState.value) : []))
const doneCount = computed(() => progress.value.filter(step => step.isDone).length)
const currentStep = computed(() => progress.value.find(({ step }) => step === chosen.value))
const nextStep = computed(() => nextOpenStep(currentStep.value?.step ?? null, progress.value))
const link = computed(() => currentStep.value && LINKS[currentStep.value.step])
const rows = computed<Row[]>(() =>
  progress.value.map(({ step, isDone, summary }, index) => ({
    key: step,
    name: `${index + 1}. ${t.names[step]}`,
    hint: summary || t.hints[step],
    state: isDone ? t.done : t.toDo,
    waits: !isDone,
    isDone,
  })),
)

function openStep(step: string) {
  choose(step)
  void refresh()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!currentStep" @back="openStep('')">
    <template v-if="setupState" #tools>
      <p role="status">{{ t.progress(doneCount, progress.length) }}</p>
      <progress :value="doneCount" :max="progress.length" :aria-label="t.title" />
    </template>
    <template #list>
      <Rows v-if="setupState" :rows="rows" :chosen="chosen" @choose="openStep" />
      <Listing v-else :query="setupQuery.data.value ? districtQuery : setupQuery" :empty="false" empty-text="" />
    </template>

    <template v-if="setupState">
      <Overview
        v-if="!currentStep"
        :setup="setupState.setup"
        :next="nextStep"
        :open-steps="progress.length - doneCount"
        @open="openStep"
      />
      <div v-else-if="currentStep.blockedBy" class="aside">
        <p>{{ t.first(t.names[currentStep.blockedBy]) }}</p>
        <button type="button" class="button main" @click="openStep(currentStep.blockedBy)">
          {{ t.goTo(t.names[currentStep.blockedBy]) }}
        </button>
      </div>
      <div v-else class="step">
        <CalendarStep v-if="currentStep.step === 'calendar'" v-model:unsaved="isUnsaved" />
        <ChannelsStep v-else-if="currentStep.step === 'messages'" :channels="setupState.setup.channels" />
        <BackupStep v-else-if="currentStep.step === 'backup'" :summary="currentStep.summary" />
        <Import v-else-if="currentStep.step === 'residents'" @saved="refresh" />
        <PageLayout
          v-else
          :key="currentStep.step"
          :heading="['departments', 'staff'].includes(currentStep.step) ? '' : t.names[currentStep.step]"
          narrow
        >
          <component
            :is="FORMS[currentStep.step]"
            v-bind="currentStep.step === 'places' ? { only: 'places' } : {}"
            @saved="refresh"
          />
        </PageLayout>
        <StepFooter
          :key="`after ${currentStep.step}`"
          :progress="currentStep"
          :next="nextStep"
          :unsaved="isUnsaved"
          :refresh="refresh"
          @open="openStep"
        >
          <Vacancies v-if="currentStep.step === 'staff' && setupState.setup.staff > 1" :setup="setupState.setup" />
          <p v-if="link">
            <a :href="link.href">{{ link.label() }}</a>
          </p>
        </StepFooter>
      </div>
    </template>
  </Panes>
</template>

<style scoped>
progress {
  width: 100%;
  height: 0.5rem;
}
@media screen and (min-width: 60rem) {
  .step {
    display: grid;
    height: 100%;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  }
}
</style>
