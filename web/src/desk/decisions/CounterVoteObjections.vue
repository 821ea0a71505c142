<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { isOpenTo } from '../../decisions/actions'
import { t as assemblyWords } from '../../decisions/assembly/words'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import ObjectionForm from '../../decisions/objections/ObjectionForm.vue'
import Objections from '../../decisions/objections/Objections.vue'
import { objectionPeriodEnd } from '../../decisions/result/publication'

/** A vote at the service counter ("window"): the objection form, and the objections that this clerk has recorded. */
const props = defineProps<{ voteId: string }>()
const voteQuery = useQuery(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const vote = voteQuery.data
const objectionDeadline = computed(() =>
  vote.value?.published_at ? objectionPeriodEnd(vote.value) : vote.value?.roll_objections_until,
)
</script>

<template>
  <Listing v-if="!vote" :query="voteQuery" :empty="false" empty-text="" />
  <PageLayout v-else :heading="vote.title" narrow>
    <p v-if="objectionDeadline">
      {{ assemblyWords.objectUntil(formatDateTime(objectionDeadline)) }}
      <a :href="`/public/votes/${voteId}`" target="_blank">{{ assemblyWords.publicPage }}</a>
    </p>
    <ObjectionForm
      v-if="isOpenTo(vote, 'object')"
      :id="voteId"
      :to="vote.published_at ? 'result' : 'roll'"
      @taken="voteQuery.refresh()"
    />
    <Objections :vote="vote" />
  </PageLayout>
</template>
