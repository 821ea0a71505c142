<script setup lang="ts">
import { Briefcase } from '@lucide/vue'
import { ref } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import HouseholdPicker from '../../care/round/HouseholdPicker.vue'
import { todayPath } from '../../care/round/link'
import { t } from '../../care/round/words'
import { entries } from '../../outbox/outbox'
import ItemRow from '../../ui/ItemRow.vue'
import Listing from '../../ui/Listing.vue'
import { localized } from '../../words/words'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import { describeErrandState } from './errand'

// The last year's errands, including finished ones. They are not cached.

const household = ref<string | null>(null)
const errandsQuery = useListQuery(() => url('/round/errands', { household: household.value }))
</script>

<template>
  <Frame :title="t.allErrands" :back="todayPath()">
    <OutboxEntries :entries="entries.filter(({ kind, state }) => kind === 'errand' && state !== 'arrived')" />
    <p v-if="errandsQuery.error.value" class="soft">
      <a :href="todayPath()">{{ t.errandsAtHand }}</a>
    </p>
    <HouseholdPicker v-model="household" :none-label="t.allHomes" />
    <Listing :query="errandsQuery" :empty="!errandsQuery.data.value?.items.length" :empty-text="t.noErrands">
      <div v-if="errandsQuery.data.value?.items.length" class="card rows">
        <ItemRow
          v-for="errand in errandsQuery.data.value.items"
          :key="errand.commitment_id"
          :to="`/errands/${errand.commitment_id}`"
          :icon="Briefcase"
          :icon-tone="errand.ended_at ? undefined : 'wait'"
          :title="errand.about"
          :facts="[localized(errand.address), describeErrandState(errand)]"
        />
      </div>
    </Listing>
    <template #bar>
      <a class="button main" href="/errands/new">{{ t.takeErrand }}</a>
    </template>
  </Frame>
</template>

<style scoped>
.rows {
  margin-top: var(--gap-4);
}
</style>
