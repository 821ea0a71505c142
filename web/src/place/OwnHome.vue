<script setup lang="ts">
import { shallowRef, watchEffect } from 'vue'
import { api } from '../api/client'
import { words } from '../words/words'
import { homeChanges, isHomePrefilled, type HomeDraft } from './ownHome'
import type { Home } from './place'
import { t } from './words'

/** Fills in the reporter's own flat, and says so. Without a network the place stays empty. */
const { draft, placesInText } = defineProps<{ draft: HomeDraft; placesInText: readonly Home[] }>()
const emit = defineEmits<{ changed: [changes: Partial<HomeDraft>] }>()

/** The reporter's building, followed by their household. */
const homePlaces = shallowRef<Home[]>([])
// Fetched before anything is typed, so that a quick report on a slow line has it too.
void api.get('/me/home').then(
  ({ items }) => (homePlaces.value = [...items]),
  () => undefined,
)
watchEffect(
  () => {
    const changes = homeChanges(draft, homePlaces.value, placesInText)
    if (changes) emit('changed', changes)
  },
  { flush: 'post' },
)
</script>

<template>
  <p v-if="isHomePrefilled(draft)" role="status">{{ t.homeFilled }}</p>
  <button
    v-else-if="homePlaces[1] && !draft.grid"
    type="button"
    class="button plain"
    @click="emit('changed', { grid: homePlaces[0]!.code, home: homePlaces[1], filledHome: null })"
  >
    {{ words.atHome }}
  </button>
</template>
