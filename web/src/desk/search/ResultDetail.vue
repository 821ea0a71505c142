<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { formatDateTime } from '../../time/format'
import MetaLine from '../../ui/MetaLine.vue'
import { named } from '../../words/words'
import CaseProgress from '../calls/CaseProgress.vue'
import QuestionCard from '../calls/QuestionCard.vue'
import HistoricalRecord from '../tickets/HistoricalRecord.vue'
import CentreContacts from './CentreContacts.vue'
import { isSearchOpen } from './opening'
import type { Detail } from './rows'
import { t } from './words'

/** A result that has no page of its own, in place of the list. */
defineProps<{ detail: Detail }>()
defineEmits<{ back: []; changed: [] }>()

function closeOnLink(event: MouseEvent) {
  if ((event.target as Element).closest('a[href^="/"]')) isSearchOpen.value = false
}
</script>

<template>
  <div>
    <button type="button" class="button plain" @click="$emit('back')">
      <ArrowLeft />
      {{ t.back }}
    </button>
    <div class="detail" aria-live="polite" @click="closeOnLink">
      <QuestionCard v-if="detail.kind === 'question'" :question="detail.question" @changed="$emit('changed')" />
      <HistoricalRecord v-else-if="detail.kind === 'historical'" :record="detail.record" />
      <CaseProgress v-else-if="detail.kind === 'progress'" :number="detail.number" />
      <CentreContacts v-else-if="detail.kind === 'centre'" />
      <div v-else class="stack">
        <p>{{ detail.notice.text }}</p>
        <p v-if="detail.notice.ending">{{ t.ending(detail.notice.ending) }}</p>
        <MetaLine
          :parts="[
            formatDateTime(detail.notice.made_at),
            ...detail.notice.places.map(place => named({ place }, 'place')),
          ]"
        />
      </div>
    </div>
  </div>
</template>

<style scoped>
.detail {
  padding: var(--gap-2) var(--gap-3) var(--gap-4);
  overflow-wrap: anywhere;
}
</style>
