<script setup lang="ts">
import { hasRole } from '../../session/session'
import { t } from './words'

// Says what a list of open matters leaves out. It is the same for every household, so it hints at nothing.
</script>

<template>
  <p v-if="hasRole('clerk')" class="soft">
    {{ t.unlisted }}
    <a class="unprinted" href="/desk/cases#open=true">{{ t.openCases }}</a>
  </p>
  <p v-else class="soft">{{ t.casesUnlisted }}</p>
</template>
