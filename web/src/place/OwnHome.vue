<script setup lang="ts">
import { shallowRef, watch, watchEffect } from 'vue'
import { api } from '../api/client'
import { words } from '../words/words'
import { homeChanges, isFilled, speaksOfHome, type HomeDraft } from './ownHome'
import type { Home } from './place'

/** Fills in the reporter's own flat, and says so. Without a network the place stays empty. */
const { draft } = defineProps<{ draft: HomeDraft }>()
const emit = defineEmits<{ changed: [changes: Partial<HomeDraft>] }>()

const own = shallowRef<Home[]>([])
watch(
  () => speaksOfHome(draft.text),
  async speaks => {
    if (speaks) own.value = [...((await api.get('/me/home').catch(() => null))?.items ?? [])]
  },
  { immediate: true },
)
watchEffect(
  () => {
    const changes = homeChanges(draft, own.value)
    if (changes) emit('changed', changes)
  },
  { flush: 'post' },
)
</script>

<template><p v-if="isFilled(draft)" role="status">{{ words.homeFilled }}</p></template>
