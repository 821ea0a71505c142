<script setup lang="ts">
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import ActionForm from '../../steps/ActionForm.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** 撤销并案: the form that takes one report out of its main case. */
const props = defineProps<{ caseId: string }>()
const emit = defineEmits<{ close: [] }>()

const caseQuery = useQuery(() => url('/cases/{case_id}', { case_id: props.caseId }))
const view = caseQuery.data

function onDone() {
  emit('close')
  refreshAll()
}
</script>

<template>
  <div>
    <Listing :query="caseQuery" :empty="false" empty-text="">
      <p v-if="view?.merged_count" class="notice">{{ t.takesAlong(view.merged_count) }}</p>
      <ActionForm v-if="view" :view="view" step="unmerge" @done="onDone" @cancel="emit('close')" />
    </Listing>
  </div>
</template>
