<script setup lang="ts">
import { computed } from 'vue'

/** Short facts in one quiet line, with dots between them. Empty ones are left out. */
const props = defineProps<{ parts: readonly (string | false | null | undefined)[] }>()
const line = computed(() => props.parts.filter(Boolean).join(' · '))
</script>

<template>
  <span class="soft">{{ line }}</span>
</template>
