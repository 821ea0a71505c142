<script setup lang="ts">
import { ChevronLeft } from '@lucide/vue'
import Frame from './Frame.vue'

/** A list with a detail pane. Narrow screens show only the detail if an item is `chosen`, else only the list. */
defineProps<{
  title: string
  chosen: boolean
  /** The list holds only a few short names, and leaves the room to the detail. */
  isMenu?: boolean
}>()
defineSlots<{
  /** Buttons and filters, which stay in sight above the list. */
  tools?(): unknown
  list(): unknown
  /** The detail, usually a `PageLayout`. */
  default(): unknown
}>()
const emit = defineEmits<{ back: [] }>()
</script>

<template>
  <Frame :title="title">
    <div class="panes" :class="{ chosen, 'is-menu': isMenu }">
      <section class="list unprinted" :aria-label="title">
        <div v-if="$slots.tools" class="list-tools"><slot name="tools" /></div>
        <div class="list-rows"><slot name="list" /></div>
      </section>
      <section class="detail">
        <button v-if="chosen" type="button" class="button plain back unprinted" @click="emit('back')">
          <ChevronLeft />
          {{ title }}
        </button>
        <slot />
      </section>
    </div>
  </Frame>
</template>

<style scoped>
.is-menu {
  --list: 11rem;
}
.list-tools {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-4) var(--pad) 0;
  grid-template-columns: minmax(0, 1fr);
}
.list-tools :deep(.input) {
  margin-top: 0;
}
/* A row's own padding completes the page's margin. */
.list-rows {
  padding: var(--gap-3) calc(var(--pad) - var(--gap-3));
}
@media (max-width: 59.99rem) {
  .chosen .list {
    display: none;
  }
}
@media screen and (max-width: 59.99rem) {
  .panes:not(.chosen) .detail {
    display: none;
  }
}
@media screen and (min-width: 60rem) {
  .panes {
    display: grid;
    height: 100%;
    grid-template: minmax(0, 1fr) / var(--list) minmax(0, 1fr);
  }
  .list {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-right: 1px solid var(--line);
  }
  .list-rows,
  .detail {
    position: relative;
    flex: 1;
    overflow: auto;
  }
  .back {
    display: none;
  }
}
</style>
