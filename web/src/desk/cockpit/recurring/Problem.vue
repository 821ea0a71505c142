<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { ProblemReceipt } from '../../../api/types'
import { inOneLanguage } from '../../../district/title'
import { PlaceMap } from '../../../map/placeMap'
import type { Mark } from '../../../map/source'
import { navigate } from '../../../router/router'
import { hasRole } from '../../../session/session'
import { formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Listing from '../../../ui/Listing.vue'
import { localized, words } from '../../../words/words'
import Work from '../../queue/Work.vue'
import Due from './Due.vue'
import { byMonth } from './months'
import RaiseTopic from './RaiseTopic.vue'
import { countsOf, nameOfProblem } from './summary'
import { t } from './words'

/** One recurring problem: its course, its cases, and what can be done about it. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ changed: [id: string] }>()
const AT_ONCE = 50
const address = { problem_id: props.id }
const found = read(() => url('/recurring-problems/{problem_id}', address), { isPrivate: true })
const problem = found.answer
const sending = useAction()
const form = ref<'' | 'split' | 'topic'>('')
const ticked = ref<string[]>([])
const most = ref(AT_ONCE)
const decides = hasRole('dispatcher') || hasRole('inspector')

const status = computed(() => problem.value?.summary.status)
const months = computed(() =>
  problem.value
    ? byMonth(
        problem.value.cases.map(each => each.reported_at),
        problem.value.at,
      )
    : [],
)
const highest = computed(() => Math.max(1, ...months.value.map(({ count }) => count)))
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

async function finish({ problem_id }: ProblemReceipt) {
  form.value = ''
  emit('changed', problem_id)
  if (problem_id === props.id) await found.refresh()
}
const decide = (step: 'referred' | 'dismissed' | 'withdrawn') =>
  sending.run(() => api.post(url('/recurring-problems/{problem_id}/decisions', address), { step }).then(finish))
const split = () =>
  sending.run(() =>
    api.post(url('/recurring-problems/{problem_id}/parts', address), { case_ids: ticked.value }).then(finish),
  )
const rejoin = () =>
  sending.run(() => api.post(url('/recurring-problems/{problem_id}/rejoining', address), {}).then(finish))
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Work v-if="problem" :number="countsOf(problem.summary)" :title="nameOfProblem(problem.summary)" :about="t.course(problem.summary.open, problem.closed, problem.came_back)">
      <template #now>
        <h3 v-if="status">{{ t.steps[status] }}</h3>
        <Due v-if="problem.summary.due_at" :at="problem.summary.due_at" />
        <template v-if="problem.effect">
          <p role="status">{{ problem.effect.stopped ? t.stopped : problem.effect.after ? t.goesOn : t.tooEarly }}</p>
          <p class="soft">{{ formatDateTime(problem.effect.since) }} · {{ t.effect(problem.effect.before, problem.effect.after) }}</p>
        </template>
        <ErrorMessage :error="sending.error" />
        <RaiseTopic v-if="form === 'topic'" :problem="problem.summary" @done="finish" />
        <template v-else-if="form === 'split'">
          <p>{{ t.splitHow }}</p>
          <button type="button" class="button main" :disabled="!ticked.length || ticked.length === problem.cases.length" @click="split">{{ t.splitOff(ticked.length) }}</button>
        </template>
        <template v-else-if="decides">
          <a v-if="status === 'referred'" class="button" href="/desk/conference">{{ t.toConference }}</a>
          <button v-else type="button" class="button" :class="{ main: !status }" @click="decide('referred')">{{ t.refer }}</button>
          <button v-if="status" type="button" class="button plain" @click="decide('withdrawn')">{{ t.withdraw }}</button>
          <button v-else type="button" class="button plain" @click="decide('dismissed')">{{ t.dismiss }}</button>
          <button v-if="problem.cases.length > 1" type="button" class="button plain" @click="form = 'split'">{{ t.split }}</button>
          <button v-if="problem.split_from" type="button" class="button plain" @click="rejoin">{{ t.rejoin }}</button>
        </template>
        <button v-if="form" type="button" class="button plain" @click="form = ''">{{ t.cancel }}</button>
        <button v-else-if="hasRole('committee')" type="button" class="button" :class="{ main: !status }" @click="form = 'topic'">{{ t.raise }}</button>
        <p v-else class="soft">{{ t.whoRaises }}</p>
      </template>
      <template v-if="form !== 'split'">
        <section>
          <h3>{{ t.months }}</h3>
          <ol>
            <li v-for="{ month, count } in months" :key="month" class="month">
              <time class="soft">{{ month }}</time><span class="column" :style="{ width: `${(60 * count) / highest}%` }" />{{ count }}
            </li>
          </ol>
        </section>
        <PlaceMap v-if="marks.length" :marks="marks" @chosen="navigate(`/cases/${$event}`)" />
        <PlaceMap v-else :grid="problem.summary.grid" />
        <p v-if="!marks.length && !hasRole('dispatcher')" class="soft">{{ t.gridOnly }}</p>
      </template>
      <section v-if="problem.decisions.length">
        <h3>{{ t.record }}</h3>
        <ol>
          <li v-for="(each, index) in problem.decisions" :key="index" class="entry">
            <a v-if="each.result_id" :href="`/${each.step === 'topic' ? 'topics' : 'cases'}/${each.result_id}`">{{ t.steps[each.step] }}</a>
            <span v-else>{{ t.steps[each.step] }}</span>
            <span class="soft">{{ [formatDateTime(each.at), each.by_name].filter(Boolean).join(' · ') }}</span>
          </li>
        </ol>
      </section>
      <section>
        <h3>{{ t.cases }}</h3>
        <ol>
          <li v-for="each in problem.cases.slice(0, most)" :key="each.case_id" class="entry">
            <label v-if="form === 'split'"><input v-model="ticked" type="checkbox" :value="each.case_id" /> {{ inOneLanguage(each.excerpt) }}</label>
            <a v-else :href="`/cases/${each.case_id}`">{{ inOneLanguage(each.excerpt) || each.number }}</a>
            <span class="soft">{{ [formatDateTime(each.reported_at), each.building && localized(each.building.name), each.closed_at && t.closed(formatDateTime(each.closed_at))].filter(Boolean).join(' · ') }}</span>
          </li>
        </ol>
        <button v-if="problem.cases.length > most" type="button" class="button" @click="most += AT_ONCE">{{ words.showMore }}</button>
      </section>
    </Work>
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
