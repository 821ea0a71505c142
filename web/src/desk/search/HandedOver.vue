<script setup lang="ts">
import { computed } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import Notes from '../../case/Notes.vue'
import Actions from '../forms/Actions.vue'
import { linesOf } from '../queue/cases'
import CaseWork from '../queue/CaseWork.vue'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { t } from './words'

/** 交接: the cases that colleagues have handed over to somebody, with what they wrote. */
const cases = readList(url('/cases', { handed_over: true, order: 'due' }), 50)
const lines = computed(() => linesOf(cases.answer.value))
const queue = useQueue(() => lines.value)
const { chosen, notice, step } = queue

function done() {
  notice.value = t.done
  void cases.refresh()
}
</script>

<template>
  <Queue :title="t.handedOver" :lines="lines" :queue="queue" :reading="cases" :nothing="t.noneHandedOver">
    <CaseWork v-if="chosen" :id="chosen" :key="chosen">
      <template #now="{ view }"><Actions v-model="step" :view="view" @done="done" /></template>
      <template #default><Notes :of="chosen" /></template>
    </CaseWork>
  </Queue>
</template>
