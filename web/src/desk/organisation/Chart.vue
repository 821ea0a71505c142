<script setup lang="ts">
import { formatSquareMetres } from './format'
import SearchField from '../../ui/SearchField.vue'
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { nameOfCode } from '../../district/names'
import { account, hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { localized } from '../../words/words'
import History from './History.vue'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** 一委一居一中心: every community with its bodies, one's own first. */
const LEAST_CENTRE = 100 * 100
const reading = read(() => '/organisation')
const search = ref('')
const shown = computed(() => {
  const isOwn = (code: string): number => Number(code === account.value?.community)
  const found =
    reading.answer.value?.items.filter(({ name }) =>
      localized(name).toLowerCase().includes(search.value.toLowerCase()),
    ) ?? []
  return found.sort((a, b) => isOwn(b.code) - isOwn(a.code))
})
const { openStep, sending } = useStepDialog()

const nameSecretary = () =>
  sending.run(async () => {
    const { items } = await api.get('/organisation/staff')
    const options = items
      .filter(({ grid }) => !grid)
      .map(each => ({
        value: each.account_id,
        label: `${nameOfCode(each.community ?? each.department)} · ${each.name}`,
      }))
    options.sort((a, b) => a.label.localeCompare(b.label))
    openStep({
      title: t.nameSecretary,
      path: '/party/secretaries',
      fields: [{ name: 'account_id', label: t.who, kind: 'one', options }],
    })
  })
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <div><h2>{{ localized(reading.answer.value?.district) || t.parts.chart }}</h2><p class="soft">{{ t.chartHow }}</p></div>
      <div class="wrap">
        <SearchField v-model="search" :label="t.find" is-local />
        <button v-if="hasRole('dispatcher')" type="button" class="button" @click="nameSecretary">{{ t.nameSecretary }}</button>
      </div>
    </header>
    <History />
    <Listing :reading="reading" :empty="false" nothing="">
      <ul class="columns">
        <li v-for="each in shown" :key="each.code" class="card">
          <header class="wrap apart">
            <h3>{{ localized(each.name) }}</h3>
            <span class="soft">{{ each.street_office ? [t.streetOffice, t.people(each.centre_staff)].join(' · ') : t.gridsAndWorkers(each.grids, each.grid_workers) }}</span>
          </header>
          <template v-if="!each.street_office">
            <dl>
              <div><dt>{{ t.bodies[0] }}</dt><dd>{{ each.secretary ?? t.noSecretary }}</dd></div>
              <div><dt>{{ t.bodies[1] }}</dt><dd>{{ t.members(each.committee_members) }}<br><a v-if="each.code === account?.community && hasRole('committee')" href="/desk/decisions#representatives">{{ t.toRegister }}</a></dd></div>
              <div><dt>{{ t.bodies[2] }}</dt><dd>{{ [t.people(each.centre_staff), each.centre_hundredths_m2 && t.area(formatSquareMetres(each.centre_hundredths_m2))].filter(Boolean).join(' · ') }}</dd></div>
            </dl>
            <p class="soft">{{ each.coverage.map(one => t.covered(t.coverage[one.name]!, one.numerator, one.denominator)).join(' · ') }}</p>
            <p v-for="branch in each.branches" :key="branch.unit_id" class="soft"><b>{{ branch.name }}</b> {{ branch.places.map(nameOfCode).join(' · ') }}</p>
          </template>
          <p v-if="each.ends_on" class="notice">{{ t.goesOn(formatFullDate(each.ends_on)) }}</p>
          <p v-if="each.closing.length" class="notice">{{ t.closing(each.closing.map(localized).join(' · ')) }}</p>
          <p v-if="!each.has_representatives" class="notice">{{ t.noRepresentatives }}</p>
          <p v-if="each.centre_hundredths_m2 && each.centre_hundredths_m2 < LEAST_CENTRE" class="notice">{{ t.smallCentre }}</p>
        </li>
      </ul>
    </Listing>
  </div>
</template>

<style scoped>
header .wrap > .input {
  margin-top: 0;
}
dl {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(3, minmax(0, 1fr));
}
dl div {
  padding-top: var(--gap-1);
  border-top: 3px solid var(--river);
}
dt {
  font-weight: 600;
}
dd {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
</style>
