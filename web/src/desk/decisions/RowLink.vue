<script setup lang="ts">
/** A link that selects another matter on the committee's desk. */
const props = defineProps<{ to: string }>()
const follow = () => (location.hash = props.to)
</script>

<template>
  <a :href="`#${to}`" @click.prevent.stop="follow"><slot /></a>
</template>
