<script setup lang="ts">
import { computed, defineAsyncComponent, watchEffect } from 'vue'
import { isElder } from '../../../ui/elder'
import Sheet from '../../../ui/Sheet.vue'
import { t as homeWords } from '../words'
import { useMatters } from './matters'
import Reports from './Reports.vue'
import TodoRows from './TodoRows.vue'

/**
 * The user's own matters on the home page. The to-dos stand in `todoArea`, above the tiles. In 长辈模式, they and her
 * reports are in a sheet.
 */
defineProps<{ todoArea?: HTMLElement | undefined }>()
const isOpen = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ counted: [count: number] }>()

const WatchCard = defineAsyncComponent(() => import('../../../care/WatchCard.vue'))
const EndedWatch = defineAsyncComponent(() => import('../../../care/EndedWatch.vue'))

/** The height of a to-do, and of all else that belongs on the first screen. */
const ROW_REM = 5
const REST_REM = 28
const MAX_TODOS = 3
const screenRem = innerHeight / (parseFloat(getComputedStyle(document.documentElement).fontSize) || 16)
/** More would push the tiles off the first screen. */
const limit = Math.min(Math.max(Math.floor((screenRem - REST_REM) / ROW_REM), 1), MAX_TODOS)
const { todos, duties, reports, watches, isLoaded } = useMatters()
/** The person who is watched over says that all is well without leaving the page. */
const ownWatches = computed(() => watches?.data.value?.items.filter(({ role }) => role === 'person') ?? [])
const endedWatches = computed(() => watches?.data.value?.ended ?? [])
watchEffect(() => isLoaded.value && emit('counted', todos.value.length), { flush: 'post' })
</script>

<template>
  <Teleport v-if="todoArea" :to="todoArea"><TodoRows :todos="todos" :limit /></Teleport>
  <ul v-if="ownWatches.length || endedWatches.length" class="stack">
    <WatchCard
      v-for="each in ownWatches"
      :key="each.commitment_id"
      :agreement="each"
      :asked-at="watches?.at.value"
      @changed="watches?.refresh"
    />
    <EndedWatch v-for="each in endedWatches" :key="each.commitment_id" :agreement="each" />
  </ul>
  <Sheet v-if="isElder" v-model="isOpen" :title="homeWords.matters">
    <div class="stack">
      <TodoRows :todos="todos" />
      <Reports :reports="reports" :duties="duties" :has-todos="!!todos.length" />
    </div>
  </Sheet>
  <Reports v-else :reports="reports" :duties="duties" :has-todos="!!todos.length" />
</template>

<style scoped>
dialog :deep(.card) {
  border-color: var(--line);
}
</style>
