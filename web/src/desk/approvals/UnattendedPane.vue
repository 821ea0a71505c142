<script setup lang="ts">
import { ref } from 'vue'
import type { Todo } from '../../api/types'
import { nameOfCode, readNames } from '../../district/names'
import CasePane from '../queue/CasePane.vue'
import { t } from './words'

/** Shows an order that nobody in its unit can see, and the steps that the dispatcher can take. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()

void readNames()
const step = ref('')
const unit = () => nameOfCode(todo.department === 'COM' ? todo.community : todo.department)
</script>

<template>
  <CasePane
    :id="todo.case_id!"
    v-model:step="step"
    @done="name => name === 'answer_for_unit' && emit('done', t.answered)"
  >
    <template #top="{ view }">
      <section class="unattended unprinted">
        <h3>{{ t.unattended(unit()) }}</h3>
        <p>{{ view.lead === todo.department ? t.unattendedLead : t.unattendedPart }} {{ t.askOperator }}</p>
        <button type="button" class="button" @click="step = 'correct_category'">{{ t.handOver }}</button>
      </section>
    </template>
  </CasePane>
</template>

<style scoped>
.unattended {
  display: grid;
  justify-items: start;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
