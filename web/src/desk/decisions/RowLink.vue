<script setup lang="ts">
/** A link to another row of the list beside it. */
const props = defineProps<{ to: string }>()
const follow = () => (location.hash = props.to)
</script>

<template>
  <a :href="`#${to}`" @click.prevent.stop="follow"><slot /></a>
</template>
