<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { ClashingImport } from '../../api/types'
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
    <Import ref="importer" @saved="recent?.reload()" @undo="offerUndo">
      <RecentImports ref="recent" @undoing="clearImport" @undone="importer?.refreshPreview()" />
    </Import>
  </Frame>
</template>
