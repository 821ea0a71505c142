<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { ClashingImport } from '../../api/types'
import { hasRole } from '../../session/session'
import Frame from '../Frame.vue'
import Import from './Import.vue'
import { clearImport } from './job'
import { t } from './words'

const RecentImports = defineAsyncComponent(() => import('./undo/RecentImports.vue'))
const recent = ref<InstanceType<typeof RecentImports>>()
const importer = ref<InstanceType<typeof Import>>()
const offerUndo = (clash: ClashingImport) => recent.value?.showPreview({ ...clash, kind: 'persons' })
</script>

<template>
  <Frame :title="t.title">
    <p v-if="hasRole('operator')" class="other">
      <a class="button plain" href="/desk/history">{{ t.history }}</a>
    </p>
    <Import ref="importer" class="import" @saved="recent?.reload()" @undo="offerUndo" />
    <RecentImports ref="recent" @undoing="clearImport" @undone="importer?.refreshPreview()" />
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
