<script setup lang="ts">
import { hasRole } from '../../session/session'
import { t } from './words'

// Says which kinds of matter are never listed. Every household gets the same note, so it reveals nothing.
</script>

<template>
  <p v-if="hasRole('clerk')" class="soft">
    {{ t.unlisted }}
    <a class="unprinted" href="/desk/cases#open=true">{{ t.openCases }}</a>
  </p>
  <p v-else class="soft">{{ t.casesUnlisted }}</p>
</template>
