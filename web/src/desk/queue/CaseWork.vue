<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import Case from '../../case/Case.vue'
import Colleague from '../../case/queue/Colleague.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** A case that waits at a desk, with the steps and whatever else the desk adds. */
const props = defineProps<{ id: string }>()
defineSlots<{
  now(given: { view: CaseView }): unknown
  default?(given: { view: CaseView }): unknown
}>()

const found = read(() => url('/cases/{case_id}', { case_id: props.id }))
const view = found.answer

defineExpose({ view })
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Case v-if="view" :view="view" layout="pane">
      <template #now>
        <Colleague :id="id" />
        <slot name="now" :view="view" />
        <a class="soft" :href="`/cases/${id}`">{{ t.openCase }}</a>
      </template>
      <slot :view="view" />
    </Case>
  </Listing>
</template>
