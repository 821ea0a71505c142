<script setup lang="ts">
import { computed, ref } from 'vue'
import type { TableRow } from '../../api/types'
import { preloadComponent } from '../../lib/preload'
import { hasRole } from '../../session/session'
import ActionMenu from '../../ui/ActionMenu.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import type { BulkStep, ErrorsByCase } from './BulkForm.vue'
import { t } from './words'

const BulkForm = preloadComponent(() => import('./BulkForm.vue'))

/** The actions for the selected cases: the likeliest as a button, the others in a menu. */
const { rows } = defineProps<{ rows: TableRow[] }>()
const emit = defineEmits<{ done: [errors: ErrorsByCase, message: string] }>()

const hasState = (state: string) => rows.some(row => row.state === state)
const ACTIONS = [
  { step: 'classify', key: 'c', isPermitted: hasRole('dispatcher'), applies: () => hasState('reported') },
  { step: 'archive', key: 'a', isPermitted: hasRole('archivist'), applies: () => hasState('closed') },
  { step: 'handOver', key: 'h', isPermitted: !hasRole('department'), applies: () => rows.length > 0 },
  { step: 'merge', key: 'm', isPermitted: hasRole('dispatcher'), applies: () => rows.length > 1 },
] as const
const permitted = ACTIONS.filter(action => action.isPermitted)
const available = computed(() => permitted.filter(action => action.applies()))
const openStep = ref<BulkStep>()

function open(action: (typeof ACTIONS)[number]) {
  if (action.applies()) openStep.value = action.step
}
useKeys(
  permitted.map(action => ({ keys: [action.key], name: () => t.steps[action.step], handler: () => open(action) })),
)

function finish(errors: ErrorsByCase, message: string) {
  openStep.value = undefined
  emit('done', errors, message)
}
</script>

<template>
  <button v-if="available[0]" type="button" class="button main" @click="open(available[0])">
    {{ t.steps[available[0].step] }}
    <KeyCap :of="available[0].key" />
  </button>
  <ActionMenu v-if="available.length > 1">
    <button v-for="action in available.slice(1)" :key="action.step" type="button" class="button" @click="open(action)">
      {{ t.steps[action.step] }}
      <KeyCap :of="action.key" />
    </button>
  </ActionMenu>
  <Sheet
    :model-value="!!openStep"
    :title="openStep ? t.steps[openStep] : ''"
    @update:model-value="openStep = undefined"
  >
    <BulkForm v-if="openStep" :step="openStep" :rows="rows" @done="finish" />
  </Sheet>
</template>
