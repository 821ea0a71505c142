<script setup lang="ts">
import { shallowRef, watchEffect } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { DiaryPage } from '../api/types'
import { hasRole } from '../session/session'
import DiaryEntries from './round/DiaryEntries.vue'
import Watches from './Watches.vue'
import { t } from './words'

/** Shows the neighbour watch or diary entry that a case came from, if the user may see it. */
const { caseId } = defineProps<{ caseId: string; urgent: boolean }>()
const diary = shallowRef<DiaryPage | null>(null)
if (hasRole('grid_worker') || hasRole('clerk'))
  watchEffect(async () => (diary.value = await api.get(url('/diary', { case_id: caseId })).catch(() => null)))
</script>

<template>
  <Watches v-if="urgent" :filter="{ case_id: caseId }" />
  <details v-if="diary?.items.length" class="fold">
    <summary>{{ t.fromDiary }}</summary>
    <DiaryEntries :items="diary.items" show-addresses />
  </details>
</template>
