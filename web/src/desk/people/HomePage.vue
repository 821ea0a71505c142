<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { readPages } from '../../api/query'
import { url } from '../../api/routes'
import type { BuildingFacts, HomeView, PersonView, UnitView } from '../../api/types'
import { findBuilding } from '../../place/buildingOfHome'
import { nameOf, words } from '../../words/words'
import Building from './Building.vue'
import NewResidentForm from './NewResidentForm.vue'
import PremisesList from './PremisesList.vue'
import PropertyUnits from './PropertyUnits.vue'
import { canEditRegister, canSeeFacts } from './register'
import ResidentList from './ResidentList.vue'
import VacancyForm from './VacancyForm.vue'
import { t } from './words'

/** Shows a household's residents and owners, or a building's flats. */
const props = defineProps<{ code: string }>()
const emit = defineEmits<{ choose: [key: string] }>()

const HouseholdChanges = defineAsyncComponent(() => import('./HouseholdChanges.vue'))

const MAX_ITEMS = 1000
/** The place that `code` names, followed by the homes inside it. */
const homes = ref<HomeView[]>([])
const people = ref<PersonView[]>([])
const units = ref<UnitView[]>([])
const facts = ref<BuildingFacts | null>(null)
const loading = useAction({ concurrent: true })
const isAdding = ref(false)

const home = computed(() => homes.value[0])
const isHousehold = computed(() => home.value?.tier === 'household')
const isVacant = computed(() => !!facts.value?.vacant.includes(props.code))
const parentBuilding = computed(() => (home.value?.tier === 'building' ? undefined : findBuilding(props.code)))
const summary = computed(() => {
  const households = homes.value.filter(({ tier }) => tier === 'household')
  const residents = households.reduce((sum, household) => sum + (household.residents ?? 0), 0)
  if (isVacant.value) return residents ? t.vacantWith(residents) : t.vacant
  return isHousehold.value ? t.count(residents) : t.homes(households.length, residents)
})

// `read` is not used here, because it would cache personal data on the device.
async function load() {
  const query = { place: props.code, limit: MAX_ITEMS }
  await loading.run(async () => {
    const [homePage, unitPage, buildingFacts] = await Promise.all([
      api.get(url('/homes', { place: props.code })),
      readPages(url('/units', query)),
      canSeeFacts() ? api.get(url('/homes/facts', { place: props.code })).catch(() => null) : null,
    ])
    people.value = homePage.items[0]?.tier === 'household' ? (await readPages(url('/people', query))).items : []
    units.value = unitPage.items.filter(({ place }) => place === props.code)
    facts.value = buildingFacts
    homes.value = homePage.items
  })
}
watch(() => props.code, load, { immediate: true })

function onResidentAdded() {
  isAdding.value = false
  void load()
}
</script>

<template>
  <article v-if="home" class="home">
    <header>
      <button
        v-if="parentBuilding"
        type="button"
        class="button plain above"
        @click="emit('choose', parentBuilding.code)"
      >
        ‹ {{ nameOf(parentBuilding) }}
      </button>
      <h2>{{ nameOf(home) }}</h2>
      <p class="soft">{{ summary }}</p>
    </header>
    <template v-if="isHousehold">
      <section>
        <header>
          <h3>{{ t.residents }}</h3>
          <button v-if="canEditRegister() && !isAdding" type="button" class="button" @click="isAdding = true">
            {{ t.register }}
          </button>
        </header>
        <NewResidentForm v-if="isAdding" :household="code" @added="onResidentAdded" @cancel="isAdding = false" />
        <ResidentList v-if="people.length" :people="people" @choose="emit('choose', $event)" />
        <p v-else class="soft">{{ t.empty }}</p>
      </section>
      <VacancyForm
        v-if="facts && !isAdding"
        :household="code"
        :is-vacant="isVacant"
        :residents="home.residents ?? 0"
        @changed="load"
      />
    </template>
    <Building v-else :homes="homes" :vacant="facts?.vacant" @choose="emit('choose', $event)" />
    <section v-if="facts && home.tier === 'building'">
      <header>
        <h3>{{ t.premises }}</h3>
      </header>
      <PremisesList :building="code" :premises="facts.premises" @changed="load" />
    </section>
    <section v-if="units.length || isHousehold">
      <header>
        <h3>{{ t.property }}</h3>
      </header>
      <PropertyUnits v-if="units.length" :units="units" @choose="emit('choose', $event)" />
      <p v-else class="soft">{{ t.noUnits }}</p>
    </section>
    <HouseholdChanges
      v-if="isHousehold && canSeeFacts()"
      :key="code"
      :household="code"
      :has-residents="people.length > 0"
      @changed="load"
    />
  </article>
  <p v-else class="aside" :role="loading.error ? 'alert' : 'status'">{{ loading.error || words.loading }}</p>
</template>

<style scoped>
.home {
  display: grid;
  gap: var(--gap-8);
  max-width: 60rem;
  margin: 0 auto;
  padding: var(--gap-4) var(--gap-4) var(--gap-8);
  grid-template-columns: minmax(0, 1fr);
}
h2 {
  font-size: var(--size-xl);
}
.above {
  margin-left: calc(-1 * var(--gap-4));
}
section {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
section > header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  min-height: var(--touch);
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
@media (min-width: 60rem) {
  .home {
    padding: var(--gap-6) var(--gap-8) var(--gap-12);
  }
}
</style>
