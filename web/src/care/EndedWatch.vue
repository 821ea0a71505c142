<script setup lang="ts">
import type { EndedWatch } from '../api/types'
import { moment } from '../time/format'
import { inWords } from '../words/words'
import { t } from './words'

/** A watch that has ended lately. Staff also read why. */
defineProps<{ shown: EndedWatch }>()
</script>

<template>
  <li class="card">
    <div>
      <p class="soft">{{ t.watch }} · {{ t.endedOn(moment(shown.ended_at)) }}</p>
      <p><strong>{{ inWords(shown.address) }}</strong></p>
      <p>{{ shown.ending ? t.endings[shown.ending] : t.toResume }}</p>
      <p v-if="shown.reason" class="soft">{{ shown.reason }}</p>
    </div>
    <a v-if="shown.ending === 'withdrawn' || shown.ending === 'by_staff'" class="button" href="/watches/new">{{ t.agreeAgain }}</a>
  </li>
</template>
