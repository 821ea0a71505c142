<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { BranchView, OfferView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** For a Party secretary: branches, groups, and what members have offered. None of it is kept on the device. */
const reading = read(() => '/party', { isPrivate: true })
const found = reading.answer
const isRefused = computed(() => reading.problem.value instanceof Problem && reading.problem.value.status === 403)
const { openStep, sendStep, sending } = useStepDialog()
const SORTS = ['branches', 'groups'] as const

const save = (sort: (typeof SORTS)[number], unit?: BranchView) =>
  sending.run(async () => {
    const [grids, buildings] = await Promise.all([
      api.get(url('/reference/places', { parent: found.value!.organisation })),
      api.get(url('/reference/places', { tier: 'building' })),
    ])
    const own =
      sort === 'branches'
        ? grids.items
        : buildings.items.filter(({ parent }) => grids.items.some(({ code }) => code === parent))
    openStep({
      title: unit?.name ?? (sort === 'branches' ? t.addBranch : t.addGroup),
      path: '/party/units',
      fields: [
        { name: 'name', label: t.name, value: unit?.name },
        {
          name: 'places',
          label: sort === 'branches' ? t.onGrids : t.inBuildings,
          kind: 'many',
          value: unit?.places,
          options: own.map(each => ({ value: each.code, label: nameOf(each) })),
        },
      ],
      body: answers => ({ ...answers, ...(unit && { replaces: unit.unit_id }) }),
    })
  })
const record = ({ offer_id }: OfferView) =>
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
    <header><h2>{{ nameOfCode(found?.organisation) || t.parts.party }}</h2><p class="soft">{{ t.partyHow }}</p></header>
    <p v-if="isRefused" class="aside">{{ t.notSecretary }}</p>
    <Listing v-else :reading="reading" :empty="false" nothing="">
      <template v-if="found">
        <section class="card">
          <h3>{{ t.offers(found.used, found.offers.length) }}</h3>
          <p v-if="!found.offers.length" class="soft" data-empty>{{ t.noOffers }}</p>
          <ul class="rows">
            <li v-for="each in found.offers" :key="each.offer_id" class="wrap apart">
              <div>
                <p><b>{{ each.name }}</b> · {{ each.offer }}</p>
                <p class="soft">{{ [nameOfCode(found.is_community ? each.home : each.community), each.reach, each.certificate].filter(Boolean).join(' · ') }}</p>
                <p v-for="(done, index) in each.services" :key="index" class="soft">✓ {{ formatFullDate(done.day) }} · {{ done.what }} · {{ done.minutes }} {{ t.minutes }}</p>
              </div>
              <div v-if="found.is_community" class="wrap">
                <button v-if="each.state === 'active'" type="button" class="button" @click="record(each)">{{ t.service }}</button>
                <template v-else>
                  <button type="button" class="button plain" @click="sendStep(url('/party/offers/{offer_id}/end', each), {})">{{ t.decline }}</button>
                  <button type="button" class="button" @click="sendStep(url('/party/offers/{offer_id}/acceptance', each), {})">{{ t.accept }}</button>
                </template>
              </div>
            </li>
          </ul>
        </section>
        <div v-if="found.is_community" class="both">
          <section v-for="sort in SORTS" :key="sort" class="card">
            <header class="wrap apart"><h3>{{ t[sort] }}</h3><button type="button" class="button" @click="save(sort)">{{ sort === 'branches' ? t.addBranch : t.addGroup }}</button></header>
            <ul class="rows">
              <li v-for="each in found[sort]" :key="each.unit_id"><button type="button" class="button plain" @click="save(sort, each)">{{ each.name }}</button><span class="soft">{{ each.places.map(nameOfCode).join(' · ') }}</span></li>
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
