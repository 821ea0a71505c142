<script setup lang="ts">
import { SquarePen } from '@lucide/vue'
import { navigateWithPrefill } from '../../place/prefill'
import type { Visitor } from '../window/matter'
import { t } from './words'

/** Opens the window with the person, household or building chosen. */
defineProps<{ visitor: Visitor }>()
</script>

<template>
  <button type="button" class="button main" @click="navigateWithPrefill('/desk/window', visitor)">
    <SquarePen />
    {{ t.takeMatter }}
  </button>
</template>
