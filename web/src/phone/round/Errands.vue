<script setup lang="ts">
import { ref } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import HouseholdPicker from '../../care/round/HouseholdPicker.vue'
import { t } from '../../care/round/words'
import { entries } from '../../outbox/outbox'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import { localized } from '../../words/words'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import { describeErrandState } from './errand'

// The last year's errands, including finished ones. They are not cached.

const household = ref<string | null>(null)
const errandsQuery = useListQuery(() => url('/round/errands', { household: household.value }), undefined, {
  isPrivate: true,
})
</script>

<template>
  <Frame back="/today">
    <h1>{{ t.allErrands }}</h1>
    <OutboxEntries :entries="entries.filter(({ kind, state }) => kind === 'errand' && state !== 'arrived')" />
    <p v-if="errandsQuery.error.value" class="soft">
      <a href="/today">{{ t.errandsAtHand }}</a>
    </p>
    <HouseholdPicker v-model="household" :none-label="t.allHomes" />
    <Listing :query="errandsQuery" :empty="!errandsQuery.data.value?.items.length" :empty-text="t.noErrands">
      <ul class="card-list">
        <LinkCard
          v-for="errand in errandsQuery.data.value?.items"
          :key="errand.commitment_id"
          :href="`/errands/${errand.commitment_id}`"
          :title="errand.about"
          :note="localized(errand.address)"
          :state="describeErrandState(errand)"
          :waits="!errand.ended_at"
        />
      </ul>
    </Listing>
  </Frame>
</template>
