<script setup lang="ts">
import type { Todo } from '../../../api/types'
import CallInDanger from '../../../case/centre/CallInDanger.vue'
import CasePane from '../../queue/CasePane.vue'
import HelpForm from './HelpForm.vue'
import { t } from './words'

/** A home that needs help. The dispatcher rings it, and then records what was arranged or sends a rescuer. */
defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()
</script>

<template>
  <CasePane :id="todo.case_id!">
    <template #top="{ view }">
      <section class="card help" :aria-label="t.title">
        <p>{{ t.why }}</p>
        <p v-if="view.state !== 'merged' || !view.building" class="fault">{{ t.unlisted }}</p>
        <CallInDanger :of="view.case_id" :anonymous="view.anonymous" />
        <HelpForm :case-id="view.case_id" @done="emit('done', $event)" />
      </section>
    </template>
  </CasePane>
</template>

<style scoped>
.card.help {
  background: var(--lantern-pale);
}
</style>
