<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t as shared } from '../../case/proceedings/words'
import { id } from '../../router/router'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import { t } from './words'

// A mediation as its other party reads it: the days of the meetings, and the agreement.

const query = useQuery(() => url('/cases/{case_id}/proceeding', { case_id: id.value }))
const view = query.data
const record = computed(() => view.value?.proceeding)
</script>

<template>
  <Frame :title="t.title" back="/messages">
    <Listing :query="query" :empty="!record?.mediation" :empty-text="t.nothing">
      <div v-if="view && record?.mediation" class="stack">
        <section v-if="record.conclusion" class="card">
          <h2>{{ shared.findings[record.conclusion.finding] }}</h2>
          <p class="soft">{{ formatFullDate(record.conclusion.on) }}</p>
          <p v-if="view.facts" class="text">{{ view.facts }}</p>
          <p class="text">{{ view.conclusion_text }}</p>
        </section>
        <section v-else-if="record.broken_agreement" class="card">
          <h2>{{ shared.mediatedAgain }}</h2>
          <p class="soft">{{ formatFullDate(record.broken_agreement.on) }}</p>
          <p v-if="view.broken_facts" class="text">{{ view.broken_facts }}</p>
          <p class="text">{{ view.broken_terms }}</p>
        </section>
        <p v-else>{{ t.noAgreement }}</p>
        <section v-if="record.mediation.meetings?.length">
          <h2>{{ t.meetings }}</h2>
          <ul>
            <li v-for="meeting in record.mediation.meetings" :key="meeting.position">
              {{ formatFullDate(meeting.on) }}
            </li>
          </ul>
        </section>
        <p class="soft">{{ t.ask }}</p>
      </div>
    </Listing>
  </Frame>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
