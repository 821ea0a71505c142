<script setup lang="ts">
import { hasRole } from '../../session/session'
import { maySearchPeople, mustChooseCommunity } from './box/words'
import { t } from './words'

// What this user can type, shown while the field is empty.

function listTips(): (keyof typeof t.tips)[] {
  if (hasRole('hotline')) return ['caller', 'wholeNumber', 'ticket', 'words']
  if (mustChooseCommunity()) return ['address', 'number', 'words']
  if (!maySearchPeople()) return ['number', 'words']
  const findsPhones = ['clerk', 'committee'].some(hasRole)
  return ['name', ...(findsPhones ? (['phone'] as const) : []), 'address', 'number', 'words']
}
</script>

<template>
  <dl>
    <template v-for="tip in listTips()" :key="tip">
      <dt>{{ t.tips[tip][0] }}</dt>
      <dd class="soft">{{ t.tips[tip][1] }}</dd>
    </template>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  align-items: baseline;
  gap: var(--gap-2) var(--gap-6);
  margin: 0;
  padding: var(--gap-3) 1.125rem;
  grid-template-columns: auto minmax(0, 1fr);
}
dd {
  margin: 0;
}
</style>
