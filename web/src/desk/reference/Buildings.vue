<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { DefinePlaceLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import { nameOf } from '../../words/words'
import { nameOfCode, today } from './data'
import { t } from './words'

/** Finds a building by its name or grid, renames it, or removes it if it is empty. */
const MOST = 30
const buildings = read(() => url('/reference/places', { tier: 'building' }), { isPrivate: true })
const search = ref('')
const gridOf = ({ parent }: PlaceView) => nameOfCode('place', parent!)
const found = computed(() =>
  (buildings.answer.value?.items ?? []).filter(each => `${nameOf(each)} ${gridOf(each)}`.includes(search.value.trim())),
)
const chosen = ref('')
const name = ref('')
const done = ref('')
const sending = useAction()

function choose({ code, name_zh }: PlaceView) {
  chosen.value = code
  name.value = name_zh
  sending.error = done.value = ''
}

const send = (change: () => Promise<unknown>, said: string) =>
  sending.run(async () => {
    await change()
    chosen.value = ''
    done.value = said
    await buildings.refresh()
  })

function rename({ code }: PlaceView) {
  void send(async () => {
    await api.post('/reference/places', { code, on: today(), name_zh: name.value })
    // It would vanish from a search for its old name.
    search.value &&= name.value
  }, t.buildingRenamed(name.value))
}

function remove(building: PlaceView) {
  if (!confirm(t.removeBuilding(nameOf(building)))) return
  const address = url('/reference/places/{code}/removal', building)
  void send(() => api.post(address, {}), t.buildingRemoved(nameOf(building)))
}
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.buildings }}</h2>
      <p class="soft">{{ t.buildingsHow }}</p>
    </header>
    <section>
      <SearchField v-model="search" :label="t.findBuilding" is-local />
      <p role="status">{{ done }}</p>
      <Listing :reading="buildings" :empty="!found.length" :nothing="t.nothingFound">
        <ul>
          <li v-for="each in found.slice(0, MOST)" :key="each.code">
            <form v-if="each.code === chosen" @submit.prevent="rename(each)">
              <div class="field">
                <label for="building">{{ t.fields.name_zh }}</label>
                <input id="building" v-model.trim="name" class="input" v-bind="DefinePlaceLimits.name_zh" required>
              </div>
              <ErrorMessage :error="sending.error" />
              <div class="wrap">
                <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
                <button type="button" class="button" :disabled="sending.busy" @click="remove(each)">{{ t.remove }}</button>
                <button type="button" class="button plain" @click="chosen = ''">{{ t.leaveBuilding }}</button>
              </div>
            </form>
            <template v-else>
              <button type="button" class="button plain" @click="choose(each)">{{ nameOf(each) }}</button>
              <span class="soft">{{ gridOf(each) }}</span>
            </template>
          </li>
        </ul>
        <p v-if="found.length > MOST" class="soft">{{ t.moreBuildings(found.length - MOST) }}</p>
      </Listing>
    </section>
  </article>
</template>

<style scoped>
section {
  grid-column: 1 / -1;
}
li {
  border-top: 1px solid var(--line);
}
li > form {
  padding: var(--gap-3) 0;
}
</style>
