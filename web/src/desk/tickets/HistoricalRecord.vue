<script setup lang="ts">
import type { HistoricalCase } from '../../api/types'
import { t } from '../../case/tickets/words'
import MetaLine from '../../ui/MetaLine.vue'

/** A case that was imported from a previous system. */
defineProps<{ record: HistoricalCase }>()
</script>

<template>
  <p>{{ record.text }}</p>
  <p v-if="record.result">{{ t.result(record.result) }}</p>
  <MetaLine
    :parts="[
      record.number,
      record.reported_on,
      record.address,
      record.category,
      record.department,
      record.closed_on && t.closedOn(record.closed_on),
      record.confidential && t.confidential,
    ]"
  />
</template>
