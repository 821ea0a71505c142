<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { ProblemReceipt } from '../../../api/types'
import { inOneLanguage } from '../../../district/title'
import { PlaceMap } from '../../../map/placeMap'
import type { Mark } from '../../../map/source'
import { navigate } from '../../../router/router'
import { hasRole } from '../../../session/session'
import { formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import ActionBar from '../../../ui/layout/ActionBar.vue'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import PageSection from '../../../ui/layout/PageSection.vue'
import Listing from '../../../ui/Listing.vue'
import { words } from '../../../words/words'
import CaseEntry from './CaseEntry.vue'
import DecisionDeadline from './DecisionDeadline.vue'
import { countByMonth } from './months'
import RaiseTopic from './RaiseTopic.vue'
import { formatCounts, problemTitle } from './summary'
import { t } from './words'

/** Shows a recurring problem with its history, cases and actions. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ changed: [id: string] }>()
const PAGE_SIZE = 50
const pathParams = { problem_id: props.id }
const problemQuery = useQuery(() => url('/recurring-problems/{problem_id}', pathParams))
const problem = problemQuery.data
const sending = useAction()
const openForm = ref<'' | 'split' | 'topic'>('')
const selectedCaseIds = ref<string[]>([])
const visibleCount = ref(PAGE_SIZE)
const canDecide = hasRole('dispatcher') || hasRole('inspector')
const canRaise = hasRole('committee')

const status = computed(() => problem.value?.summary.status)
const reportTimes = computed(() => problem.value?.cases.map(report => report.reported_at) ?? [])
const months = computed(() => (problem.value ? countByMonth(reportTimes.value, problem.value.at) : []))
const maxPerMonth = computed(() => Math.max(1, ...months.value.map(({ count }) => count)))
/** One map marker per location, with the number of cases there. */
const marks = computed(() => {
  const byPoint = new Map<string, Mark>()
  for (const { case_id, point, excerpt } of problem.value?.cases ?? []) {
    if (!point) continue
    const key = JSON.stringify(point)
    const mark = byPoint.get(key) ?? { code: case_id, point, label: excerpt, count: 0 }
    byPoint.set(key, { ...mark, count: mark.count + 1 })
  }
  return [...byPoint.values()]
})

async function onChanged({ problem_id }: ProblemReceipt) {
  openForm.value = ''
  emit('changed', problem_id)
  if (problem_id === props.id) await problemQuery.refresh()
}
const decide = (step: 'referred' | 'dismissed' | 'withdrawn') =>
  sending.run(() => api.post(url('/recurring-problems/{problem_id}/decisions', pathParams), { step }).then(onChanged))
const split = () =>
  sending.run(() =>
    api
      .post(url('/recurring-problems/{problem_id}/parts', pathParams), { case_ids: selectedCaseIds.value })
      .then(onChanged),
  )
const rejoin = () =>
  sending.run(() => api.post(url('/recurring-problems/{problem_id}/rejoining', pathParams), {}).then(onChanged))
</script>

<template>
  <Listing :query="problemQuery" :empty="false" empty-text="">
    <PageLayout v-if="problem" :heading="problemTitle(problem.summary)" :wide-rail="openForm === 'topic'">
      <template #above>
        <span class="soft">{{ formatCounts(problem.summary) }}</span>
      </template>
      <template #meta>{{ t.course(problem.summary.open, problem.closed, problem.came_back) }}</template>
      <template v-if="openForm !== 'split'">
        <PageSection :heading="t.months">
          <ol>
            <li v-for="{ month, count } in months" :key="month" class="month">
              <time class="soft">{{ month }}</time>
              <span class="column" :style="{ width: `${(60 * count) / maxPerMonth}%` }" />
              {{ count }}
            </li>
          </ol>
        </PageSection>
        <PlaceMap v-if="marks.length" :marks="marks" @chosen="navigate(`/cases/${$event}`)" />
        <PlaceMap v-else :grid="problem.summary.grid" />
        <p v-if="!marks.length && !hasRole('dispatcher')" class="soft">{{ t.gridOnly }}</p>
      </template>
      <PageSection v-if="problem.decisions.length" :heading="t.record">
        <ol>
          <li v-for="(decision, index) in problem.decisions" :key="index" class="entry">
            <a
              v-if="decision.result_id"
              :href="`/${decision.step === 'topic' ? 'topics' : 'cases'}/${decision.result_id}`"
            >
              {{ t.steps[decision.step] }}
            </a>
            <span v-else>{{ t.steps[decision.step] }}</span>
            <span class="soft">{{ [formatDateTime(decision.at), decision.by_name].filter(Boolean).join(' · ') }}</span>
          </li>
        </ol>
      </PageSection>
      <PageSection :heading="t.cases">
        <ol>
          <CaseEntry v-for="report in problem.cases.slice(0, visibleCount)" :key="report.case_id" :report="report">
            <label v-if="openForm === 'split'">
              <input v-model="selectedCaseIds" type="checkbox" :value="report.case_id" />
              {{ inOneLanguage(report.excerpt) }}
            </label>
          </CaseEntry>
        </ol>
        <button
          v-if="problem.cases.length > visibleCount"
          type="button"
          class="button"
          @click="visibleCount += PAGE_SIZE"
        >
          {{ words.showMore }}
        </button>
      </PageSection>
      <template #rail>
        <div class="stack">
          <h3 v-if="status">{{ t.steps[status] }}</h3>
          <DecisionDeadline v-if="problem.summary.due_at" :at="problem.summary.due_at" />
          <template v-if="problem.effect">
            <p v-if="problem.effect.stopped" role="status">{{ t.stopped }}</p>
            <p v-else role="status">{{ problem.effect.after ? t.goesOn : t.tooEarly }}</p>
            <p class="soft">
              {{ formatDateTime(problem.effect.since) }} · {{ t.effect(problem.effect.before, problem.effect.after) }}
            </p>
          </template>
          <RaiseTopic v-if="openForm === 'topic'" :problem="problem.summary" @done="onChanged" />
          <p v-else-if="openForm === 'split'">{{ t.splitHow }}</p>
          <p v-else class="soft">{{ canRaise ? t.how : t.whoRaises }}</p>
        </div>
      </template>
      <template v-if="canDecide || canRaise" #bar>
        <ActionBar :label="t.title">
          <button
            v-if="openForm === 'split'"
            type="button"
            class="button main"
            :disabled="!selectedCaseIds.length || selectedCaseIds.length === problem.cases.length"
            @click="split"
          >
            {{ t.splitOff(selectedCaseIds.length) }}
          </button>
          <template v-else-if="canDecide && !openForm">
            <a v-if="status === 'referred'" class="button" href="/desk/conference">{{ t.toConference }}</a>
            <button v-else type="button" class="button" :class="{ main: !status }" @click="decide('referred')">
              {{ t.refer }}
            </button>
            <button v-if="status" type="button" class="button" @click="decide('withdrawn')">{{ t.withdraw }}</button>
            <button v-else type="button" class="button" @click="decide('dismissed')">{{ t.dismiss }}</button>
            <button v-if="problem.cases.length > 1" type="button" class="button" @click="openForm = 'split'">
              {{ t.split }}
            </button>
            <button v-if="problem.split_from" type="button" class="button" @click="rejoin">{{ t.rejoin }}</button>
          </template>
          <button v-if="openForm" type="button" class="button" @click="openForm = ''">{{ t.cancel }}</button>
          <button
            v-else-if="canRaise"
            type="button"
            class="button"
            :class="{ main: !status && !canDecide }"
            @click="openForm = 'topic'"
          >
            {{ t.raise }}
          </button>
          <ErrorMessage :error="sending.error" />
        </ActionBar>
      </template>
    </PageLayout>
  </Listing>
</template>

<style scoped>
.month {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  font-variant-numeric: tabular-nums;
}
.column {
  height: var(--gap-3);
  background: var(--river);
}
.entry {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
