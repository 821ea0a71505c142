<script setup lang="ts">
/** A banner that links to cases of danger to life. Screen readers announce it when `text` is set. */
defineProps<{ text: string; action: string; href: string }>()
</script>

<template>
  <div aria-live="assertive" class="unprinted">
    <a v-if="text" :href="href">
      {{ text }} ·
      <u>{{ action }}</u>
    </a>
  </div>
</template>

<style scoped>
a {
  display: block;
  padding: var(--gap-2) var(--gap-4);
  border-left: 6px solid var(--seal);
  background: var(--seal-pale);
  color: var(--seal);
  font-weight: 650;
  text-decoration: none;
}
</style>
