<script setup lang="ts">
import { read, refreshAll } from '../../api/answers'
import { url } from '../../api/routes'
import ActionForm from '../../steps/ActionForm.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** 撤销并案: the form that takes one report out of its main case. */
const props = defineProps<{ of: string }>()
const emit = defineEmits<{ close: [] }>()

const found = read(() => url('/cases/{case_id}', { case_id: props.of }))
const view = found.answer

function finish() {
  emit('close')
  refreshAll()
}
</script>

<template>
  <div>
    <Listing :reading="found" :empty="false" nothing="">
      <p v-if="view?.merged_count" class="notice">{{ t.takesAlong(view.merged_count) }}</p>
      <ActionForm v-if="view" :view="view" step="unmerge" @done="finish" @cancel="emit('close')" />
    </Listing>
  </div>
</template>
