<script setup lang="ts">
import { computed } from 'vue'
import type { HomeDetails, HomeWatch } from '../../api/types'
import { t as care } from '../../care/words'
import { formatDate } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import { t } from './words'

/** Who looks after a household: its grid workers, regular visits, and the watches of all members or of one. */
const props = defineProps<{ details: HomeDetails; personId?: string }>()

const visits = computed(() => props.details.doors?.[0]?.visits)
const watches = computed(() =>
  (props.details.watches ?? []).filter(({ person_id }) => !props.personId || person_id === props.personId),
)
const nameOfWatched = ({ person_id }: HomeWatch) =>
  props.details.members?.find(each => each.person_id === person_id)?.name
</script>

<template>
  <PageSection v-if="details.path.length" :heading="t.carers">
    <dl class="rail-facts">
      <dt>{{ t.worker }}</dt>
      <dd>{{ details.workers?.join(t.comma) || t.noWorker }}</dd>
      <template v-if="visits">
        <dt>{{ t.visits }}</dt>
        <dd>
          <p v-if="visits.every_days">{{ t.every(visits.every_days) }}</p>
          <p class="soft">{{ t.nextOn(formatDate(visits.due_on)) }}</p>
        </dd>
      </template>
      <template v-for="each in watches" :key="each.commitment_id">
        <dt>{{ t.watch }}</dt>
        <dd>
          <p>{{ [nameOfWatched(each), t.neighbours(each.neighbours)].filter(Boolean).join(' · ') }}</p>
          <p v-if="care.states[each.state]" class="fault">{{ care.states[each.state] }}</p>
          <p v-else-if="each.seen_on" class="soft">{{ t.wellOn(formatDate(each.seen_on)) }}</p>
        </dd>
      </template>
    </dl>
  </PageSection>
</template>
