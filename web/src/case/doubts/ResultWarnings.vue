<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, TimelineEntry } from '../../api/types'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Warns about a reused photo, an unverified completion time, or a rating that staff entered. */
const props = defineProps<{ view: CaseView; entries: TimelineEntry[] }>()
const emit = defineEmits<{ done: [] }>()

const currentCycleEntries = computed(() =>
  props.entries.filter(({ cycle, late }) => cycle === props.view.cycle && !late),
)
const isPhotoReused = computed(
  () => allows(props.view, 'pass_check') && currentCycleEntries.value.some(({ detail }) => detail.photo_reused),
)
/** A claimed completion time that nobody has accepted or rejected yet. Residents do not see it. */
const pendingTimeClaim = computed(() => {
  const { time_claim: claim, state } = props.view
  return claim?.accepted == null && state !== 'archived' && !hasRole('resident') ? claim : null
})
const isRatedByStaff = computed(() => {
  const rating = currentCycleEntries.value.filter(({ detail }) => detail.score).pop()
  return props.view.mine && !!props.view.score && !!rating && rating.role !== 'reporter'
})
/** The case with `correct_rating` as its only action, or null if that is not allowed. */
const ratingCorrection = computed(() =>
  allows(props.view, 'correct_rating') ? { ...props.view, actions: [{ step: 'correct_rating' }] } : null,
)
</script>

<template>
  <p v-if="isPhotoReused" class="doubt" role="status">{{ t.photoReused }}</p>
  <p v-if="pendingTimeClaim" class="doubt">
    {{ t.timeClaimed(formatDateTime(pendingTimeClaim.done_at), formatDateTime(pendingTimeClaim.received_at)) }}
  </p>
  <p v-if="isRatedByStaff" class="doubt">{{ t.ratedForYou }}{{ ratingCorrection ? t.mayCorrect : '' }}</p>
  <Actions v-if="ratingCorrection" :view="ratingCorrection" class="unprinted" @done="emit('done')" />
</template>

<style scoped>
.doubt {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
