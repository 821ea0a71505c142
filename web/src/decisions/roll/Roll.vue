<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { HomeSearchLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import RegisterLink from '../../district/RegisterLink.vue'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { findBuilding } from '../../place/buildingOfHome'
import { places } from '../../session/session'
import { formatDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf, words } from '../../words/words'
import { searchRoll, loadBuildingRoll, isWithin, loadWholeRoll, maySearch, type RollRow } from './rollSearch'
import { t } from '../words'

/** Browses the electoral roll by building, address or name, and lists candidates and proxies. */
const props = defineProps<{ vote: VoteView }>()
const building = ref('')
const form = useForm({ draft: false, initial: { query: '' }, keepValues: true })
const rows = ref<RollRow[] | null>(null)
const hasMore = ref(false)
const loading = useAction({ concurrent: true })

/** An election's own page lists them already. */
const listsCandidates = props.vote.candidates.length > 0 && !props.vote.election_id
const mandates = listsCandidates ? useQuery(() => url('/votes/{vote_id}/mandates', props.vote)).data : null
/** A roll up to this size is shown in full. */
const SHORT_ROLL_SIZE = 50
const isShort = (props.vote.roll!.count ?? 0) <= SHORT_ROLL_SIZE
if (isShort) void loading.run(async () => void (rows.value = await loadWholeRoll(props.vote)))

function isInVotingArea(buildingCode: string): boolean {
  if (!props.vote.places?.length) return isWithin(buildingCode, props.vote.place)
  return props.vote.places.some(place => {
    const enclosing = findBuilding(place)
    return enclosing ? enclosing.code === buildingCode : isWithin(buildingCode, place)
  })
}
const buildings = computed(() => places.value.filter(({ tier, code }) => tier === 'building' && isInVotingArea(code)))

/** Runs on submit, not while typing: one search takes many requests and can reveal names. */
async function search() {
  const matches = await searchRoll(props.vote, form.values.query.trim())
  building.value = ''
  rows.value = matches.items
  hasMore.value = matches.hasMore
}

async function loadBuilding() {
  const code = building.value
  if (!code) return
  const loaded = await loadBuildingRoll(props.vote, code)
  if (code !== building.value) return
  rows.value = loaded
  hasMore.value = false
  form.reset()
}
watch(building, () => loading.run(loadBuilding))
</script>

<template>
  <section class="stack">
    <p class="soft">{{ t.rollOf(vote.roll!.count ?? 0, formatDate(vote.roll!.as_of)) }}</p>
    <div v-if="!isShort" class="ways">
      <AppForm
        v-if="maySearch(vote)"
        class="inline"
        :form="form"
        :action="() => loading.run(search)"
        :submit-label="t.find"
        secondary
      >
        <TextField
          v-model="form.values.query"
          type="search"
          :label="t.findOnRoll"
          hide-label
          :placeholder="t.findOnRoll"
          v-bind="HomeSearchLimits.address"
          required
        />
      </AppForm>
      <select v-model="building" class="input" :aria-label="t.building">
        <option value="">{{ t.building }}</option>
        <option v-for="each in buildings" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <ErrorMessage v-if="loading.error" :error="loading.error" />
    <p v-else-if="loading.busy" class="soft" role="status">{{ words.loading }}</p>
    <p v-else-if="rows && !rows.length && !hasMore" role="status">{{ t.notOnRoll }}</p>
    <table v-else-if="rows?.length" class="table">
      <caption class="soft">{{ t.entries(rows.length) }}</caption>
      <thead class="unseen">
        <tr>
          <th>{{ t.flat }}</th>
          <th>{{ t.electors }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="each in rows" :key="each.id">
          <th scope="row">
            <RegisterLink :household="each.place">{{ each.name }}</RegisterLink>
          </th>
          <td>{{ each.electors }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="hasMore" class="soft">{{ t.moreOnRoll }}</p>
    <template v-if="listsCandidates">
      <h3 class="subheading">{{ t.candidates }}</h3>
      <ul>
        <li v-for="each in vote.candidates" :key="each.code">
          {{ each.name }}
          <span v-if="each.withdrawn" class="soft">{{ t.withdrawn }}</span>
        </li>
      </ul>
      <h3 class="subheading">{{ t.mandates }}</h3>
      <ul v-if="mandates?.items.length">
        <li v-for="each in mandates.items" :key="each.giver + each.holder">{{ t.mandate(each.giver, each.holder) }}</li>
      </ul>
      <p v-else class="soft">{{ t.noMandates }}</p>
    </template>
  </section>
</template>

<style scoped>
.ways {
  display: grid;
  gap: var(--gap-2);
}
td {
  padding-left: var(--gap-4);
  color: var(--ink-soft);
  text-align: right;
}
@media (min-width: 60rem) {
  .ways {
    grid-template-columns: 1fr 13rem;
  }
}
</style>
