<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, TimelineEntry } from '../../api/types'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** What a reader should not take on trust: a photo that was used before, a claimed time, a rating entered by staff. */
const props = defineProps<{ view: CaseView; entries: TimelineEntry[] }>()
const emit = defineEmits<{ done: [] }>()

const current = computed(() => props.entries.filter(({ cycle, late }) => cycle === props.view.cycle && !late))
const isReused = computed(
  () => allows(props.view, 'pass_check') && current.value.some(({ detail }) => detail.photo_reused),
)
const claim = computed(() => {
  const { time_claim: claim, state } = props.view
  return claim?.accepted == null && state !== 'archived' && !hasRole('resident') ? claim : null
})
const isRatedByStaff = computed(() => {
  const rating = current.value.filter(({ detail }) => detail.score).pop()
  return props.view.mine && !!props.view.score && !!rating && rating.role !== 'reporter'
})
const toCorrect = computed(() =>
  allows(props.view, 'correct_rating') ? { ...props.view, actions: [{ step: 'correct_rating' }] } : null,
)
</script>

<template>
  <p v-if="isReused" class="doubt" role="status">{{ t.photoReused }}</p>
  <p v-if="claim" class="doubt">{{ t.timeClaimed(formatDateTime(claim.done_at), formatDateTime(claim.received_at)) }}</p>
  <p v-if="isRatedByStaff" class="doubt">{{ t.ratedForYou }}{{ toCorrect ? t.mayCorrect : '' }}</p>
  <Actions v-if="toCorrect" :view="toCorrect" class="unprinted" @done="emit('done')" />
</template>

<style scoped>
.doubt {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
