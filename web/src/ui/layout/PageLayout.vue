<script setup lang="ts">
/**
 * The layout of a desk's page or pane: a heading with its buttons, the content, facts on the right (`rail`) and
 * an `ActionBar` below (`bar`). At a desk the content and the rail scroll, so the bar is always in sight.
 */
defineProps<{
  heading?: string
  /** Names the rail for screen readers. */
  railLabel?: string
  /** Keeps forms and prose at a width that is easy to read. */
  narrow?: boolean
  wideRail?: boolean
}>()
defineSlots<{
  /** A line above the heading, such as a state and a number. */
  above?(): unknown
  /** A line below the heading. */
  meta?(): unknown
  buttons?(): unknown
  default?(): unknown
  rail?(): unknown
  bar?(): unknown
}>()
</script>

<template>
  <div class="page-layout" :class="{ 'has-rail': $slots.rail, 'wide-rail': wideRail }">
    <div class="page-body" :class="{ narrow }" tabindex="-1">
      <header v-if="heading || $slots.above || $slots.buttons" class="page-head">
        <div class="page-title">
          <div v-if="$slots.above" class="wrap"><slot name="above" /></div>
          <h2 v-if="heading">{{ heading }}</h2>
          <p v-if="$slots.meta" class="soft"><slot name="meta" /></p>
        </div>
        <div v-if="$slots.buttons" class="wrap unprinted"><slot name="buttons" /></div>
      </header>
      <slot />
    </div>
    <aside v-if="$slots.rail" class="page-rail" :aria-label="railLabel"><slot name="rail" /></aside>
    <div v-if="$slots.bar" class="page-bar unprinted"><slot name="bar" /></div>
  </div>
</template>

<style scoped>
.page-layout {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  background: var(--paper);
}
.wide-rail {
  --rail: 21rem;
}
.page-body {
  position: relative;
  display: grid;
  align-content: start;
  gap: var(--gap-6);
  padding: var(--pad);
  outline: 0;
  /* A part that scrolls sideways would otherwise shrink to fit the window. */
  grid-auto-rows: max-content;
  grid-template-columns: minmax(0, 1fr);
}
.page-body.narrow {
  grid-template-columns: minmax(0, 46rem);
}
.page-head {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-start;
  justify-content: space-between;
  gap: var(--gap-2) var(--gap-4);
}
.page-title {
  display: grid;
  flex: 1 1 14rem;
  gap: var(--gap-1);
  min-width: 0;
  overflow-wrap: anywhere;
}
h2 {
  font-size: var(--size-xl);
  line-height: 1.35;
}
.page-rail {
  position: relative;
  padding: 0 var(--pad);
  overflow-wrap: anywhere;
}
.page-rail > :deep(*) {
  padding-top: 1.25rem;
  padding-bottom: 1.25rem;
}
.page-rail > :deep(* + *) {
  border-top: 1px solid var(--hair);
}
.page-bar {
  position: sticky;
  z-index: 2;
  bottom: 0;
  grid-column: 1 / -1;
}
@media screen and (min-width: 60rem) {
  .page-layout {
    height: 100%;
    min-height: 0;
    grid-template-rows: minmax(0, 1fr) auto;
  }
  .page-body,
  .page-rail {
    overflow: auto;
  }
}
/* A page that is shown as part of another takes that one's margins, and scrolls with it. */
.page-body .page-layout {
  height: auto;
}
.page-body .page-body {
  padding: 0;
  overflow: visible;
}
@media screen and (min-width: 72rem) {
  .has-rail {
    grid-template-columns: minmax(0, 1fr) var(--rail);
  }
  .page-rail {
    border-left: 1px solid var(--hair);
  }
}
/* The rail has no room of its own here, so it follows the content and both scroll together. */
@media screen and (min-width: 60rem) and (max-width: 71.99rem) {
  .has-rail {
    overflow: auto;
    grid-template-rows: max-content minmax(max-content, 1fr) auto;
  }
}
</style>
