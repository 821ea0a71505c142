<script setup lang="ts">
import { shallowRef, watchEffect } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { DiaryPage } from '../api/types'
import { hasRole } from '../session/session'
import Entries from './round/Entries.vue'
import Watches from './Watches.vue'
import { t } from './words'

/** What a case was made of, for those who may see it: a watch with its address, or an entry of the diary. */
const { caseId } = defineProps<{ caseId: string; urgent: boolean }>()
const diary = shallowRef<DiaryPage | null>(null)
if (hasRole('grid_worker') || hasRole('clerk'))
  watchEffect(async () => (diary.value = await api.get(url('/diary', { case_id: caseId })).catch(() => null)))
</script>

<template>
  <Watches v-if="urgent" :of="{ case_id: caseId }" />
  <details v-if="diary?.items.length" class="fold">
    <summary>{{ t.fromDiary }}</summary>
    <Entries :items="diary.items" places />
  </details>
</template>
