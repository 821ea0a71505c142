<script setup lang="ts">
import PageLayout from '../../ui/layout/PageLayout.vue'
import './setup.css'
import { t } from './words'

/** How to send backups to another machine, and whether one is there. */
defineProps<{ summary: string }>()
</script>

<template>
  <PageLayout :heading="t.names.backup" narrow>
    <div class="stack">
      <p>{{ t.backupHow }}</p>
      <code>{{ t.backupCommand }}</code>
      <p role="status">
        <strong>{{ summary || t.noBackup }}</strong>
      </p>
      <ul class="points">
        <li v-for="rule in t.backupRules" :key="rule">{{ rule }}</li>
      </ul>
    </div>
  </PageLayout>
</template>

<style scoped>
code {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--sunk);
  overflow-wrap: anywhere;
}
</style>
