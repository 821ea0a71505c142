<script setup lang="ts">
import { computed, ref } from 'vue'
import { useChoice } from '../../router/choice'
import { lazyPage } from '../../router/router'
import { formatTime } from '../../time/format'
import Chips from '../../ui/Chips.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import { toOptions } from '../../ui/options'
import Sheet from '../../ui/Sheet.vue'
import Frame from '../Frame.vue'
import ActiveAlerts from './ActiveAlerts.vue'
import CaseMessages from './CaseMessages.vue'
import HealthTables from './HealthTables.vue'
import ParkedMessages from './ParkedMessages.vue'
import Runbook from './Runbook.vue'
import { readOperations } from './state'
import TestMessageForm from './TestMessageForm.vue'
import TextTemplates from './TextTemplates.vue'
import Undelivered from './Undelivered.vue'
import { t } from './words'

// 运行: the system health page.

const Graphs = lazyPage(() => import('./graphs/Graphs.vue'))
const { chosen: view, choose } = useChoice()
const operationsQuery = readOperations()
const state = operationsQuery.data
/** Leaves out early warnings, which the server lists among the problems. */
const problemCount = computed(() => state.value?.problems.filter(({ urgency }) => urgency !== 'early').length ?? 0)
const warningCount = computed(() => (state.value?.problems.length ?? 0) - problemCount.value)
const headline = computed(() => {
  if (problemCount.value) return t.wrong(problemCount.value)
  return warningCount.value ? t.early(warningCount.value) : t.well
})
/** The server lists the most urgent problem first. */
const highestUrgency = computed(() => state.value?.problems[0]?.urgency)
const runbookPage = ref('')
</script>

<template>
  <Frame :title="t.title">
    <PageLayout>
      <p v-if="operationsQuery.outageMessage()" role="alert" class="card away">{{ operationsQuery.outageMessage() }}</p>
      <Listing :query="operationsQuery" :empty="false" empty-text="">
        <template v-if="state">
          <header>
            <h2 :class="highestUrgency">
              <span role="status">{{ headline }}</span>
            </h2>
            <p class="soft">{{ t.asOf(formatTime(state.at)) }}</p>
            <Chips
              class="views"
              :model-value="view"
              :label="t.title"
              :options="toOptions(t.views)"
              @update:model-value="choose"
            />
          </header>
          <ActiveAlerts :state="state" @open="runbookPage = $event" />
          <Graphs v-if="view === 'graphs'" />
          <template v-else>
            <ParkedMessages v-if="state.services.some(({ parked }) => parked)" :state="state" />
            <HealthTables :state="state" @open="runbookPage = $event" />
            <Undelivered />
            <TestMessageForm />
            <CaseMessages :state="state" />
            <TextTemplates />
          </template>
        </template>
      </Listing>
    </PageLayout>
    <Sheet :model-value="!!runbookPage" :title="t.runbook" @update:model-value="runbookPage = ''">
      <Runbook v-if="runbookPage" v-model="runbookPage" />
    </Sheet>
  </Frame>
</template>

<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-4);
}
h2 {
  color: var(--river);
  font-size: var(--size-xl);
}
.urgent {
  color: var(--seal);
}
.open {
  color: var(--lantern);
}
.early {
  color: var(--ink);
}
.views {
  margin-left: auto;
}
.away {
  border-left: 4px solid var(--seal);
  line-height: 1.6;
}
</style>
