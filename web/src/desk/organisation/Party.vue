<script setup lang="ts">
import { Check } from '@lucide/vue'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { BranchView, OfferView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { useStepDialog } from './stepDialog'
import { t } from './words'

// For a Party secretary: branches, groups, and what members have offered. None of it is kept on the device.

const partyQuery = useQuery(() => '/party')
const party = partyQuery.data
const { openStep, sendStep, sending } = useStepDialog()
const UNIT_KINDS = ['branches', 'groups'] as const

const editUnit = (unitKind: (typeof UNIT_KINDS)[number], unit?: BranchView) =>
  sending.run(async () => {
    const [grids, buildings] = await Promise.all([
      api.get(url('/reference/places', { parent: party.value!.organisation })),
      api.get(url('/reference/places', { tier: 'building' })),
    ])
    const eligiblePlaces =
      unitKind === 'branches'
        ? grids.items
        : buildings.items.filter(({ parent }) => grids.items.some(({ code }) => code === parent))
    openStep({
      title: unit?.name ?? (unitKind === 'branches' ? t.addBranch : t.addGroup),
      path: '/party/units',
      fields: [
        { name: 'name', label: t.name, value: unit?.name },
        {
          name: 'places',
          label: unitKind === 'branches' ? t.onGrids : t.inBuildings,
          kind: 'many',
          value: unit?.places,
          options: eligiblePlaces.map(each => ({ value: each.code, label: nameOf(each) })),
        },
      ],
      body: answers => ({ ...answers, ...(unit && { replaces: unit.unit_id }) }),
    })
  })
const recordService = ({ offer_id }: OfferView) =>
  openStep({
    title: t.service,
    path: url('/party/offers/{offer_id}/services', { offer_id }),
    fields: [
      { name: 'what', label: t.did },
      { name: 'minutes', label: t.minutes, kind: 'number' },
      { name: 'day', label: t.day, kind: 'date', value: localDay() },
    ],
  })
</script>

<template>
  <div class="stack">
    <header>
      <h2>{{ nameOfCode(party?.organisation) || t.parts.party }}</h2>
      <p class="soft">{{ t.partyHow }}</p>
    </header>
    <Listing :query="partyQuery" :empty="false" empty-text="">
      <template v-if="party">
        <section class="card">
          <h3>{{ t.offers(party.used, party.offers.length) }}</h3>
          <p v-if="!party.offers.length" class="soft" data-empty>{{ t.noOffers }}</p>
          <ul class="rows">
            <li v-for="offer in party.offers" :key="offer.offer_id" class="wrap apart">
              <div>
                <p>
                  <b>{{ offer.name }}</b>
                  · {{ offer.offer }}
                </p>
                <p class="soft">
                  {{
                    [nameOfCode(party.is_community ? offer.home : offer.community), offer.reach, offer.certificate]
                      .filter(Boolean)
                      .join(' · ')
                  }}
                </p>
                <p v-for="(service, index) in offer.services" :key="index" class="soft">
                  <Check />
                  {{ formatFullDate(service.day) }} · {{ service.what }} · {{ service.minutes }} {{ t.minutes }}
                </p>
              </div>
              <div v-if="party.is_community" class="wrap">
                <button v-if="offer.state === 'active'" type="button" class="button" @click="recordService(offer)">
                  {{ t.service }}
                </button>
                <template v-else>
                  <button
                    type="button"
                    class="button plain"
                    @click="sendStep(url('/party/offers/{offer_id}/end', offer), {})"
                  >
                    {{ t.decline }}
                  </button>
                  <button
                    type="button"
                    class="button"
                    @click="sendStep(url('/party/offers/{offer_id}/acceptance', offer), {})"
                  >
                    {{ t.accept }}
                  </button>
                </template>
              </div>
            </li>
          </ul>
        </section>
        <div v-if="party.is_community" class="both">
          <section v-for="unitKind in UNIT_KINDS" :key="unitKind" class="card">
            <header class="wrap apart">
              <h3>{{ t[unitKind] }}</h3>
              <button type="button" class="button" @click="editUnit(unitKind)">
                {{ unitKind === 'branches' ? t.addBranch : t.addGroup }}
              </button>
            </header>
            <ul class="rows">
              <li v-for="unit in party[unitKind]" :key="unit.unit_id">
                <button type="button" class="button plain" @click="editUnit(unitKind, unit)">{{ unit.name }}</button>
                <span class="soft">{{ unit.places.map(nameOfCode).join(' · ') }}</span>
              </li>
            </ul>
          </section>
        </div>
      </template>
    </Listing>
  </div>
</template>

<style scoped>
.both {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
}
li > .button.plain {
  padding-left: 0;
}
</style>
