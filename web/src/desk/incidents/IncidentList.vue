<script setup lang="ts">
import { t as news } from '../../incident/words'
import PageLayout from '../../ui/layout/PageLayout.vue'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import { formatOutlook, formatPlaces } from './labels'
import { usePolled } from './polling'
import { seesRollCalls } from './rollCall/access'
import { t as care } from './rollCall/words'
import Controls from './running/Controls.vue'
import { t } from './words'

const emit = defineEmits<{ choose: [id: string] }>()
const query = usePolled(() => '/incidents')
const rollCalls = seesRollCalls() ? usePolled(() => '/incidents/roll-calls').data : null
const isUnfinished = (id: string) => !!rollCalls?.value?.incident_ids.includes(id)
</script>

<template>
  <PageLayout :heading="t.title" narrow>
    <template #buttons><Controls /></template>
    <Listing :query="query" :empty="!query.data.value?.items.length" :empty-text="t.none">
      <ul class="card-list">
        <LinkCard
          v-for="each in query.data.value?.items"
          :key="each.incident_id"
          :href="`/desk/incidents#${each.incident_id}`"
          :title="each.title"
          :note="`${formatPlaces(each.communities)} · ${formatOutlook(each)}`"
          :state="news.states[each.state] + (isUnfinished(each.incident_id) ? ` · ${care.unfinished}` : '')"
          :waits="!each.ended_at"
          :late="each.estimate_passed || isUnfinished(each.incident_id)"
          @click.exact.prevent="emit('choose', each.incident_id)"
        />
      </ul>
    </Listing>
  </PageLayout>
</template>
