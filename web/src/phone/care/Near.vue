<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import type { Listing as Entry, Point } from '../../api/types'
import { described } from '../../care/listings'
import { t } from '../../care/words'
import OnMap from '../../map/OnMap.vue'
import { offset, wayTo, currentPosition } from '../../place/geolocation'
import { navigateWithPrefill } from '../../place/prefill'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'

/** 便民服务, for anybody. The nearest comes first; where the phone is never leaves it. */
const HOUSEHOLD_SERVICES = '1106'
const reading = read(() => '/directory')
const kind = ref('shop')
const here = ref<Point | null>(null)
void currentPosition({ roughly: true }).then(found => (here.value = found))

const kinds = computed(() => ({ ...t.kinds, provider: t.sorts.provider, premises: t.sorts.premises }))
const kindOf = ({ facility, provider }: Entry) => facility?.kind ?? (provider ? 'provider' : 'premises')
const distance = ({ facility }: Entry) =>
  here.value && facility ? Math.hypot(...offset(here.value, facility.point)) : 0
const shown = computed(() =>
  (reading.answer.value?.items ?? [])
    .filter(each => kindOf(each) === kind.value)
    .sort((one, other) => distance(one) - distance(other)),
)
</script>

<template>
  <Frame back="/">
    <div class="stack">
      <h1>{{ t.near }}</h1>
      <div class="wrap" role="radiogroup" :aria-label="t.near">
        <label v-for="(name, code) in kinds" :key="code"><input v-model="kind" class="unseen" type="radio" name="kind" :value="code"><span class="button">{{ name }}</span></label>
      </div>
      <p v-if="kind === 'provider'" class="soft">{{ t.providersHow }}</p>
      <Listing :reading="reading" :empty="!shown.length" :nothing="t.nothingListed">
        <ul class="stack">
          <li v-for="each in shown" :key="each.listing_id" class="card">
            <div>
              <h2>{{ each.name }}</h2>
              <p v-if="here && each.facility">{{ wayTo(here, each.facility.point) }}</p>
              <p class="soft">{{ described(each) }}</p>
              <OnMap v-if="each.facility" :point="each.facility.point" />
            </div>
            <div v-if="each.provider" class="wrap">
              <a class="button" :href="`tel:${each.provider.phone}`">{{ each.provider.phone }}</a>
              <button type="button" class="button plain" @click="navigateWithPrefill('/report', { category: HOUSEHOLD_SERVICES, text: t.complaint(each.name) })">{{ t.complain }}</button>
            </div>
          </li>
        </ul>
      </Listing>
    </div>
  </Frame>
</template>
