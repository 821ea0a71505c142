<script setup lang="ts">
import { provideInbox } from './state'
import TodoPage from './TodoPage.vue'

// 待办: everything that waits for the user. A dispatcher's is `triage/Triage.vue`, which adds the reports' keys.

provideInbox()
</script>

<template>
  <TodoPage />
</template>
