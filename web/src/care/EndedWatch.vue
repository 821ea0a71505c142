<script setup lang="ts">
import type { EndedWatch } from '../api/types'
import { formatDateTime } from '../time/format'
import { localized } from '../words/words'
import { t } from './words'

/** A watch that has ended lately. Staff also read why. */
defineProps<{ shown: EndedWatch }>()
</script>

<template>
  <li class="card">
    <div>
      <p class="soft">{{ t.watch }} · {{ t.endedOn(formatDateTime(shown.ended_at)) }}</p>
      <p><strong>{{ localized(shown.address) }}</strong></p>
      <p>{{ shown.ending ? t.endings[shown.ending] : t.toResume }}</p>
      <p v-if="shown.reason" class="soft">{{ shown.reason }}</p>
    </div>
    <a v-if="shown.ending === 'withdrawn' || shown.ending === 'by_staff'" class="button" href="/watches/new">{{ t.agreeAgain }}</a>
  </li>
</template>
