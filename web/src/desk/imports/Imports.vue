<script setup lang="ts">
import { hasRole } from '../../session/session'
import Frame from '../Frame.vue'
import Import from './Import.vue'
import { t } from './words'
</script>

<template>
  <Frame :title="t.title">
    <p v-if="hasRole('operator')" class="other">
      <a class="button plain" href="/desk/history">{{ t.history }}</a>
    </p>
    <Import class="import" />
  </Frame>
</template>

<style scoped>
.other {
  padding: var(--gap-2) var(--gap-4) 0;
  text-align: right;
}
.import {
  min-height: 100%;
  padding-top: var(--gap-4);
}
</style>
