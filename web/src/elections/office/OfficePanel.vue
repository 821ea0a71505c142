<script setup lang="ts">
import { computed, onUnmounted } from 'vue'
import { Problem } from '../../api/call'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import HandoverList from './HandoverList.vue'
import './office.css'
import PostRow from './PostRow.vue'
import { describeTerm } from './term'
import { t } from './words'

/** Shows an election's handover and, once its winners are in office, their posts and accounts. */
const props = defineProps<{ electionId: string; community?: string | undefined; isInOffice?: boolean }>()

const RETRY_MS = 1500
const termQuery = useQuery(() => url('/elections/{election_id}/term', { election_id: props.electionId }))
const term = termQuery.data
/** The posts appear a moment after the election's last step. */
const isPreparing = computed(() => {
  if (props.isInOffice && term.value?.is_coming) return true
  const error = termQuery.error.value
  return !term.value && error instanceof Problem && error.code === 'not_found'
})
const retrying = setInterval(() => isPreparing.value && void termQuery.refresh(), RETRY_MS)
onUnmounted(() => clearInterval(retrying))

const notice = computed(() => {
  if (!term.value?.is_unattended) return ''
  return term.value.posts.some(each => each.is_serving) ? t.unattended : t.nobodyServes
})
</script>

<template>
  <p v-if="isPreparing" role="status">{{ isInOffice ? t.preparing : t.noHandover }}</p>
  <Listing v-else-if="!term" :query="termQuery" :empty="false" empty-text="" />
  <div v-else class="office-panel">
    <section v-if="!term.is_coming" class="card">
      <h2>{{ term.is_by_election ? t.byElection : t.title }}</h2>
      <p class="soft">{{ describeTerm(term) }}</p>
      <p v-if="notice" class="office-notice">{{ notice }}</p>
      <ul>
        <PostRow
          v-for="post in term.posts"
          :key="post.person_id"
          :election-id="electionId"
          :community="community ?? term.community"
          :post="post"
          :refresh="termQuery.refresh"
        />
      </ul>
      <p v-if="term.posts.some(each => each.invite_by === 'letter')" class="soft">{{ t.letterHow }}</p>
    </section>
    <HandoverList
      v-if="term.handover"
      :election-id="electionId"
      :community="term.community"
      :handover="term.handover"
      :refresh="termQuery.refresh"
    />
  </div>
</template>
