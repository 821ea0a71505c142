<script setup lang="ts">
/** What the search finds for the text in `field`. */
defineProps<{ field: HTMLInputElement }>()
</script>

<template>
  <div />
</template>
