<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { hasRole } from '../../session/session'
import Frame from '../Frame.vue'
import Import from './Import.vue'
import { clearImport } from './job'
import { t } from './words'

const RecentImports = defineAsyncComponent(() => import('./undo/RecentImports.vue'))
const recent = ref<{ reload(): void }>()
</script>

<template>
  <Frame :title="t.title">
    <p v-if="hasRole('operator')" class="other">
      <a class="button plain" href="/desk/history">{{ t.history }}</a>
    </p>
    <Import class="import" @saved="recent?.reload()" />
    <RecentImports ref="recent" @undone="clearImport" />
  </Frame>
</template>

<style scoped>
.other {
  padding: var(--gap-2) var(--gap-4) 0;
  text-align: right;
}
.import {
  padding-top: var(--gap-4);
}
</style>
