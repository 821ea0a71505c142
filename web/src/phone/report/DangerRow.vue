<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import { nextTick } from 'vue'
import { isElder } from '../../ui/elder'
import Emergency from '../../ui/Emergency.vue'
import ItemRow from '../../ui/ItemRow.vue'
import { words } from '../../words/words'
import { useReport } from './state'
import { t } from './words'

// The switch with which a reporter says that a life is in danger.

const { values } = useReport()

/** The emergency numbers would otherwise appear behind the sticky button. */
const scrollToNumbers = () => nextTick(() => document.querySelector('.emergency')?.scrollIntoView({ block: 'center' }))
</script>

<template>
  <div>
    <div class="card rows">
      <ItemRow is-label :icon="isElder ? undefined : TriangleAlert" icon-tone="late" :title="t.danger">
        <input v-model="values.danger" type="checkbox" @change="scrollToNumbers" />
      </ItemRow>
    </div>
    <Emergency v-if="values.danger" :advice="Object.values(words.firstAdvice).join('\n')" :reason="words.dangerFirst" />
  </div>
</template>

<style scoped>
input {
  flex: none;
  width: 1.5rem;
  height: 1.5rem;
  accent-color: var(--seal);
}
div :deep(.emergency) {
  margin-bottom: 0;
}
</style>
