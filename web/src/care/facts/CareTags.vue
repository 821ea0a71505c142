<script setup lang="ts">
import { Heart } from '@lucide/vue'
import type { CareNeed } from '../../api/types'
import Tag from '../../ui/Tag.vue'
import { t } from './words'

defineProps<{ needs: readonly CareNeed[] | undefined }>()
</script>

<template>
  <span v-if="needs?.length" class="wrap care-tags">
    <Tag v-for="need in needs" :key="need" tone="care">
      <Heart />
      {{ t.needs[need] }}
    </Tag>
  </span>
</template>

<style scoped>
.care-tags {
  gap: var(--gap-1);
}
</style>
