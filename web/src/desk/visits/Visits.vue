<script setup lang="ts">
import { computed, ref } from 'vue'
import { readList } from '../../api/answers'
import { filteredUrl, type Filter } from '../../api/routes'
import { account } from '../../session/session'
import { words } from '../../words/words'
import { linesOf } from '../queue/cases'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import Visit from './Visit.vue'
import { t } from './words'

/** 回访: the results that a clerk or an inspector checks, and the reporters to ask; each outcome is one key. */
const own = account.value?.community
const FILTER = {
  follow_up: 'true',
  order: 'due',
  ...(own && { community: own }),
} satisfies Filter<'/cases'>
const VIEWS = { all: { name: t.views.all, parameters: FILTER } }
const filter = ref<Record<string, string>>(FILTER)
const cases = readList(() => filteredUrl('/cases', filter.value), 50)
const lines = computed(() =>
  linesOf(cases.answer.value, ({ state, attempts = 0 }) =>
    attempts ? t.tried(attempts) : state === 'checked' ? '' : words.states[state]!,
  ),
)

const visit = ref<InstanceType<typeof Visit>>()
const queue = useQueue(
  () => lines.value,
  [
    { keys: ['t'], name: () => t.call, does: () => visit.value?.reveal() },
    { keys: ['1', '2', '3', '4', '5'], name: () => t.scoreKey, does: key => visit.value?.press(key) },
    { keys: ['0'], name: () => t.nobody, does: key => visit.value?.press(key) },
    { keys: ['n'], name: () => t.notSolved, does: key => visit.value?.press(key) },
  ],
)
const { chosen, notice } = queue
queue.follow(() => filter.value)

function done(what: string) {
  notice.value = what
  queue.advance()
  void cases.refresh()
}
</script>

<template>
  <Queue :title="t.title" :lines="lines" :queue="queue" :reading="cases" :nothing="t.nothing">
    <template #tools><Filters v-model="filter" list="cases" :views="VIEWS" by="grid" /></template>
    <Visit v-if="chosen" :id="chosen" ref="visit" :key="chosen" @done="done" />
  </Queue>
</template>
