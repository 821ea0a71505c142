<script setup lang="ts">
import type { SealView } from '../../api/types'
import { formatDate } from '../../time/format'
import { t } from './words'

/** Lists the records that were erased after the case was sealed. */
defineProps<{ seal: SealView }>()
</script>

<template>
  <div v-if="seal.erased">
    <p>{{ t.afterSealing }}</p>
    <ul>
      <li v-for="record in seal.erased" :key="record.position">
        {{ t.document(record.position + 1, t.documents[record.document], formatDate(record.erased_at)) }}
      </li>
    </ul>
  </div>
</template>
