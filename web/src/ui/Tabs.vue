<script setup lang="ts" generic="Value extends string">
/** Switches between the views of a page. A tab with `to` is a link; the others set the model. */
defineProps<{
  label: string
  tabs: readonly { value: Value; name: string; to?: string | undefined; count?: number | undefined }[]
}>()
const current = defineModel<Value>({ required: true })
</script>

<template>
  <nav class="page-tabs unprinted" :aria-label="label">
    <component
      :is="to ? 'a' : 'button'"
      v-for="{ value, name, to, count } in tabs"
      :key="value"
      :href="to"
      :type="to ? undefined : 'button'"
      :aria-current="value === current ? 'page' : undefined"
      @click="to || (current = value)"
    >
      {{ name }}
      <span v-if="count" class="soft">{{ count }}</span>
    </component>
  </nav>
</template>

<style scoped>
.page-tabs {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-6);
  border-bottom: 1px solid var(--hair);
}
.page-tabs > * {
  display: flex;
  align-items: center;
  gap: 0.375rem;
  min-height: max(var(--touch), 2.5rem);
  padding: 0;
  border: 0;
  border-bottom: 2px solid transparent;
  margin-bottom: -1px;
  background: none;
  color: var(--ink-soft);
  text-decoration: none;
  white-space: nowrap;
  cursor: pointer;
}
.page-tabs > :hover {
  color: var(--ink);
}
.page-tabs > [aria-current] {
  border-color: var(--river);
  color: var(--ink);
  font-weight: 600;
}
</style>
