<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import AnswerForm from '../../decisions/courtyard/AnswerForm.vue'
import Summary from '../../decisions/courtyard/Summary.vue'
import { hasRole } from '../../session/session'
import Listing from '../../ui/Listing.vue'

const DoorAnswers = defineAsyncComponent(() => import('../../decisions/courtyard/DoorAnswers.vue'))

/** One consultation: the question, the way to answer, and the result so far. */
const props = defineProps<{ id: string }>()
const consultationQuery = useQuery(() => url('/consultations/{consultation_id}', { consultation_id: props.id }))
const consultation = consultationQuery.data
</script>

<template>
  <Listing :query="consultationQuery" :empty="false" empty-text="">
    <Summary v-if="consultation" :matter="consultation">
      <template v-if="consultation.state === 'open'">
        <AnswerForm v-if="hasRole('resident')" :consultation="consultation" @answered="consultationQuery.refresh" />
        <DoorAnswers
          v-else-if="['grid_worker', 'clerk', 'committee'].some(hasRole)"
          :consultation="consultation"
          @entered="consultationQuery.refresh"
        />
      </template>
    </Summary>
  </Listing>
</template>
