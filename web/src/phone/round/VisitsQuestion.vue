<script setup lang="ts">
import { computed, watch } from 'vue'
import { useAction } from '../../api/action'
import { url } from '../../api/routes'
import type { CommitmentView } from '../../api/types'
import { t } from '../../care/round/words'
import { enqueue } from '../../outbox/outbox'
import { useUnseen } from '../../outbox/unseen'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { localized } from '../../words/words'

/** Asks whether regular visits still fit after somebody has left the household. Works offline. */
const { visits } = defineProps<{ visits: CommitmentView }>()
const emit = defineEmits<{ answered: [] }>()
const answering = useAction()
const endPath = url('/round/{commitment_id}/end', visits)
const unseen = useUnseen()
const answer = computed(() =>
  unseen.value.find(
    ({ path, body }) => path === endPath || (path === '/round/visits' && body.household === visits.household),
  ),
)
const isWaiting = computed(() => answer.value?.state === 'waiting')
watch(isWaiting, () => {
  if (!isWaiting.value) emit('answered')
})

const outboxFields = (choice: string) => ({
  kind: 'visits' as const,
  title: [choice, localized(visits.address)].join(' · '),
})
function keep() {
  const body = { household: visits.household!, every_days: visits.every_days!, about: visits.about, amends: true }
  return answering.run(() => enqueue({ ...outboxFields(t.keepVisits), path: '/round/visits', body }))
}
const end = () =>
  answering.run(() => enqueue({ ...outboxFields(t.endVisits), path: endPath, body: { reason: t.endedForChange } }))
</script>

<template>
  <div v-if="answer?.state !== 'arrived'" class="card stack">
    <p>
      <strong>{{ t.stillVisit(localized(visits.address)) }}</strong>
    </p>
    <p class="soft">{{ t.plannedFor(visits.about) }}</p>
    <p v-if="isWaiting" role="status">{{ t.answerWaits }}</p>
    <div v-else class="choice">
      <button type="button" class="button" :disabled="answering.busy" @click="keep">{{ t.keepVisits }}</button>
      <button type="button" class="button" :disabled="answering.busy" @click="end">{{ t.endVisits }}</button>
    </div>
    <ErrorMessage :error="answering.error" />
  </div>
</template>
