<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import Case from '../../case/Case.vue'
import { ActionForm } from '../../steps/lazyForm'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { words } from '../../words/words'
import { t } from './words'

/** One case that was dispatched automatically, and its correction. */
const props = defineProps<{ id: string }>()
const { data: view, error } = useQuery(() => url('/cases/{case_id}', { case_id: props.id }))
const canCorrect = computed(() => !!view.value && allows(view.value, 'correct_category'))
const isCorrecting = ref(false)
useKeys([{ keys: ['c'], name: () => t.correct, handler: () => (isCorrecting.value = true) }])

function finish() {
  isCorrecting.value = false
  refreshAll()
}
</script>

<template>
  <Case v-if="view" :view="view" layout="pane">
    <template #now>
      <button v-if="canCorrect" type="button" class="button main" @click="isCorrecting = true">
        {{ t.correct }}
        <KeyCap of="c" />
      </button>
      <a class="button plain" :href="`/cases/${id}`">{{ t.openCase }}</a>
    </template>
  </Case>
  <p v-else class="aside" role="status">{{ error ? errorMessage(error) : words.loading }}</p>
  <Sheet :model-value="isCorrecting && canCorrect" :title="t.title" @update:model-value="isCorrecting = false">
    <ActionForm
      v-if="view"
      :view="{ ...view, given: { category: view.category ?? '', reason: t.reason } }"
      step="correct_category"
      @done="finish"
      @cancel="isCorrecting = false"
    />
  </Sheet>
</template>
