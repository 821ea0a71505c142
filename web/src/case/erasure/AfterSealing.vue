<script setup lang="ts">
import type { SealView } from '../../api/types'
import { formatDate } from '../../time/format'
import { t } from './words'

/** The records of a seal that were erased later. */
defineProps<{ seal: SealView }>()
</script>

<template>
  <div v-if="seal.erased">
    <p>{{ t.afterSealing }}</p>
    <ul>
      <li v-for="each in seal.erased" :key="each.position">{{ t.document(each.position + 1, t.documents[each.document], formatDate(each.erased_at)) }}</li>
    </ul>
  </div>
</template>
