<script setup lang="ts">
import { ref } from 'vue'
import { refreshAll } from '../../api/query'
import { allows } from '../../api/steps'
import BarForm from '../../case/bar/BarForm.vue'
import { ActionForm } from '../../steps/lazyForm'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import CasePane from '../queue/CasePane.vue'
import { t } from './words'

/** One case that was dispatched automatically, and its correction. */
defineProps<{ id: string }>()
const isCorrecting = ref(false)
useKeys([{ keys: ['c'], name: () => t.correct, handler: () => (isCorrecting.value = true) }])

function finish() {
  isCorrecting.value = false
  refreshAll()
}
</script>

<template>
  <CasePane :id="id" :without="['correct_category']">
    <template #actions="{ view }">
      <template v-if="allows(view, 'correct_category')">
        <button type="button" class="button main" @click="isCorrecting = true">
          {{ t.correct }}
          <KeyCap of="c" />
        </button>
        <BarForm v-if="isCorrecting">
          <ActionForm
            :view="{ ...view, given: { category: view.category ?? '', reason: t.reason } }"
            step="correct_category"
            @done="finish"
            @cancel="isCorrecting = false"
          />
        </BarForm>
      </template>
    </template>
  </CasePane>
</template>
