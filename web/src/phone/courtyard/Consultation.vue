<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import Answer from '../../decisions/courtyard/Answer.vue'
import Summary from '../../decisions/courtyard/Summary.vue'
import { hasRole } from '../../session/session'
import Listing from '../../ui/Listing.vue'

const Door = defineAsyncComponent(() => import('../../decisions/courtyard/Door.vue'))

/** One consultation: the question, the way to answer, and the result so far. */
const props = defineProps<{ id: string }>()
const found = read(() => url('/consultations/{consultation_id}', { consultation_id: props.id }))
const consultation = found.answer
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Summary v-if="consultation" :matter="consultation">
      <template v-if="consultation.state === 'open'">
        <Answer v-if="hasRole('resident')" :consultation="consultation" @answered="found.refresh" />
        <Door v-else-if="['grid_worker', 'clerk', 'committee'].some(hasRole)" :consultation="consultation" @entered="found.refresh" />
      </template>
    </Summary>
  </Listing>
</template>
