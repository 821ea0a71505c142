<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import Offices from '../../district/offices/Offices.vue'
import { t } from '../../district/offices/words'
import SiteFooter from '../../district/SiteFooter.vue'
import ActiveIncidents from '../../incident/ActiveIncidents.vue'
import { chooseNeighbourhood, neighbourhood } from '../../place/neighbourhood'
import { navigateWithPrefill } from '../../place/prefill'
import { id } from '../../router/router'
import { account } from '../../session/session'
import Listing from '../../ui/Listing.vue'
import { localized, words } from '../../words/words'
import ActiveAnnouncements from '../ActiveAnnouncements.vue'
import Frame from '../Frame.vue'

// The public page that a doorway's QR code opens.

const code = id.value
const cardQuery = useQuery(() => url('/cards/{code}', { code }), { stored: true })
const card = cardQuery.data
// An unregistered visitor most likely lives at the first doorway they scan.
watch(card, () => {
  if (card.value && !neighbourhood.value) chooseNeighbourhood(card.value.building)
})
sessionStorage.doorway = location.pathname
/** This doorway in the report form. The copy in `scanned` lets the form tell it from a place that was typed. */
const prefill = computed(() => {
  const scanned = { grid: card.value?.building, address: card.value?.doorway.zh }
  return { ...scanned, scanned }
})
</script>

<template>
  <Frame>
    <Listing :query="cardQuery" :empty="false" empty-text="">
      <div v-if="card" class="stack">
        <h1>{{ localized(card.doorway) }}</h1>
        <ActiveIncidents :place="card.building" :prefill="prefill" />
        <ActiveAnnouncements :place="card.building" />
        <button type="button" class="button main" @click="navigateWithPrefill('/report', prefill)">
          {{ t.reportHere }}
        </button>
        <a class="button" :href="account ? '/records' : '/follow'">{{ account ? t.ownReports : words.byLookupCode }}</a>
        <a class="button" :href="`/nearby?place=${card.building}`">{{ t.repairs }}</a>
        <a class="button" href="/near">{{ t.near }}</a>
        <Offices :place="card.building" />
        <SiteFooter />
      </div>
    </Listing>
  </Frame>
</template>
