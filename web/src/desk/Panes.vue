<script setup lang="ts">
import Frame from './Frame.vue'

/** A list with a detail pane. Narrow screens show only the detail if an item is `chosen`, else only the list. */
defineProps<{ title: string; chosen: boolean }>()
const emit = defineEmits<{ back: [] }>()
</script>

<template>
  <Frame :title="title">
    <div class="panes" :class="{ chosen }">
      <section class="list" :aria-label="title"><slot name="list" /></section>
      <section class="detail">
        <button v-if="chosen" type="button" class="button plain back" @click="emit('back')">‹ {{ title }}</button>
        <slot />
      </section>
    </div>
  </Frame>
</template>

<style scoped>
@media (max-width: 59.99rem) {
  .chosen .list,
  .panes:not(.chosen) .detail {
    display: none;
  }
}
@media (min-width: 60rem) {
  .panes {
    display: grid;
    height: 100%;
    grid-template: minmax(0, 1fr) / 23rem minmax(0, 1fr);
  }
  .list {
    display: grid;
    min-height: 0;
    border-right: 1px solid var(--line);
    grid-template-rows: auto 1fr;
  }
  .detail {
    position: relative;
    overflow: auto;
    background: var(--paper);
  }
  .back {
    display: none;
  }
}
</style>
