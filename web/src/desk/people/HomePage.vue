<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { readPages } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { HomeView, PersonView, UnitView } from '../../api/types'
import { nameOf, words } from '../../words/words'
import Building from './Building.vue'
import { buildingOf, isKeeper } from './found'
import Newcomer from './Newcomer.vue'
import Persons from './Persons.vue'
import Units from './Units.vue'
import { t } from './words'

/** A household with who lives there and who owns it; or a building with its flats. */
const props = defineProps<{ code: string }>()
const emit = defineEmits<{ choose: [key: string] }>()

const MOST = 1000
const homes = ref<HomeView[]>([])
const people = ref<PersonView[]>([])
const units = ref<UnitView[]>([])
const loading = useAction({ concurrent: true })
const adding = ref(false)

const home = computed(() => homes.value[0])
const isHousehold = computed(() => home.value?.tier === 'household')
const above = computed(() => (home.value?.tier === 'building' ? undefined : buildingOf(props.code)))
const about = computed(() => {
  const households = homes.value.filter(({ tier }) => tier === 'household')
  const residents = households.reduce((all, each) => all + (each.residents ?? 0), 0)
  return isHousehold.value ? t.count(residents) : t.homes(households.length, residents)
})

// Persons are not kept on the device, so this does not use `read`.
async function read() {
  const query = { place: props.code, limit: MOST }
  await loading.run(async () => {
    const [within, owned] = await Promise.all([
      api.get(url('/homes', { place: props.code })),
      readPages(url('/units', query)),
    ])
    people.value = within.items[0]?.tier === 'household' ? (await readPages(url('/people', query))).items : []
    units.value = owned.items.filter(({ place }) => place === props.code)
    homes.value = within.items
  })
}
watch(() => props.code, read, { immediate: true })

function added() {
  adding.value = false
  void read()
}
</script>

<template>
  <article v-if="home" class="home">
    <header>
      <button v-if="above" type="button" class="button plain above" @click="emit('choose', above.code)">‹ {{ nameOf(above) }}</button>
      <h2>{{ nameOf(home) }}</h2>
      <p class="soft">{{ about }}</p>
    </header>
    <template v-if="isHousehold">
      <section>
        <header>
          <h3>{{ t.residents }}</h3>
          <button v-if="isKeeper() && !adding" type="button" class="button" @click="adding = true">{{ t.register }}</button>
        </header>
        <Newcomer v-if="adding" :household="code" @added="added" @cancel="adding = false" />
        <Persons v-if="people.length" :people="people" @choose="emit('choose', $event)" />
        <p v-else class="soft">{{ t.empty }}</p>
      </section>
    </template>
    <Building v-else :homes="homes" @choose="emit('choose', $event)" />
    <section v-if="units.length || isHousehold">
      <header><h3>{{ t.property }}</h3></header>
      <Units v-if="units.length" :units="units" @choose="emit('choose', $event)" />
      <p v-else class="soft">{{ t.noUnits }}</p>
    </section>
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
