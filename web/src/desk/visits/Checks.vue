<script setup lang="ts">
import { computed } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import Actions from '../../steps/Actions.vue'
import { linesOf } from '../queue/cases'
import CaseWork from '../queue/CaseWork.vue'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { t } from './words'

/** 核查: whether what a department has answered is so, for a grid worker who has been there. */
const cases = readList(url('/desks/checks', { order: 'due' }), 50)
const lines = computed(() => linesOf(cases.answer.value))
const queue = useQueue(
  () => lines.value,
  [
    { keys: ['y'], name: () => t.checks.pass, does: (): void => void (step.value = 'pass_check') },
    { keys: ['n'], name: () => t.checks.fail, does: (): void => void (step.value = 'fail_check') },
  ],
)
const { chosen, notice, step } = queue

function done() {
  notice.value = t.checks.done
  queue.advance()
  void cases.refresh()
}
</script>

<template>
  <Queue :title="t.checks.title" :lines="lines" :queue="queue" :reading="cases" :nothing="t.checks.nothing">
    <CaseWork v-if="chosen" :id="chosen" :key="chosen">
      <template #now="{ view }"><Actions v-model="step" :view="view" :without="['support']" :keys="{ pass_check: 'y', fail_check: 'n' }" @done="done" /></template>
    </CaseWork>
  </Queue>
</template>
