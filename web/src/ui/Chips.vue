<script setup lang="ts" generic="Value extends string">
/** Filters a list by one of a few values. `label` names the group for screen readers. */
defineProps<{
  label: string
  options: readonly { value: Value; name: string; count?: number | string | undefined }[]
}>()
const chosen = defineModel<Value>({ required: true })
</script>

<template>
  <div class="filter-chips unprinted" role="group" :aria-label="label">
    <button
      v-for="{ value, name, count } in options"
      :key="value"
      type="button"
      :aria-pressed="value === chosen"
      @click="chosen = value"
    >
      {{ name }}
      <span v-if="count !== undefined">{{ count }}</span>
    </button>
  </div>
</template>

<style scoped>
.filter-chips {
  display: flex;
  flex-wrap: wrap;
  gap: 0.375rem;
}
button {
  display: inline-flex;
  align-items: center;
  gap: 0.375rem;
  min-height: calc(var(--touch) - 0.5rem);
  padding: 0 0.625rem;
  border: 0;
  border-radius: 1.25rem;
  background: var(--ground);
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
  cursor: pointer;
}
button:hover {
  background: var(--sunk);
}
button[aria-pressed='true'] {
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 600;
}
</style>
