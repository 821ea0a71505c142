<script setup lang="ts">
/** Shows and announces an error, if there is one. */
defineProps<{ error: string | null | undefined }>()
</script>

<template>
  <p v-if="error" class="fault" role="alert">{{ error }}</p>
</template>
