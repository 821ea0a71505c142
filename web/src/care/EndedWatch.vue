<script setup lang="ts">
import type { EndedWatch } from '../api/types'
import { usesPart } from '../district/district'
import { formatDateTime } from '../time/format'
import { localized } from '../words/words'
import { t } from './words'

/** A neighbour watch that ended recently. Only staff see the reason. */
defineProps<{ agreement: EndedWatch }>()
</script>

<template>
  <li class="card">
    <div>
      <p class="soft">{{ t.watch }} · {{ t.endedOn(formatDateTime(agreement.ended_at)) }}</p>
      <p>
        <strong>{{ localized(agreement.address) }}</strong>
      </p>
      <p>{{ agreement.ending ? t.endings[agreement.ending] : t.toResume }}</p>
      <p v-if="agreement.reason" class="soft">{{ agreement.reason }}</p>
    </div>
    <a
      v-if="usesPart('care') && (agreement.ending === 'withdrawn' || agreement.ending === 'by_staff')"
      class="button"
      href="/watches/new"
    >
      {{ t.agreeAgain }}
    </a>
  </li>
</template>
