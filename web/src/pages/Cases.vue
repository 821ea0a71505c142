<script setup lang="ts">
import { ref } from 'vue'
import { readList } from '../api/answers'
import { url } from '../api/routes'
import { desksOfMine } from '../desk/desks'
import { tabsOf } from '../desk/frame/tabs'
import { t as ofDesk } from '../desk/frame/words'
import CaseRows from '../phone/CaseRows.vue'
import Frame from '../phone/Frame.vue'
import Listing from '../ui/Listing.vue'
import SearchField from '../ui/SearchField.vue'
import { words } from '../words/words'

/** Every case that somebody of the staff may see, by stage and by words. */
const stage = ref('')
const search = ref('')
const cases = readList(() => url('/cases', { state: stage.value || null, q: search.value || null }))
/** The phone has tabs of its own for these. */
const desks = tabsOf(desksOfMine()).tabs.filter(({ name }) => !['cases', 'orders'].includes(name))
</script>

<template>
  <Frame>
    <section v-if="desks.length" class="wrap desks" :aria-label="ofDesk.desk">
      <a v-for="each in desks" :key="each.to" class="button" :href="each.to">{{ ofDesk.desks[each.name] }}</a>
    </section>
    <h1>{{ words.cases }}</h1>
    <SearchField v-model="search" :label="words.casesFind" />
    <div class="stages" role="radiogroup" :aria-label="words.cases">
      <label v-for="(name, key) in words.stages" :key="key">
        <input v-model="stage" class="unseen" type="radio" name="stage" :value="key"><span class="button">{{ name }}</span>
      </label>
    </div>
    <Listing :reading="cases" :empty="!cases.answer.value?.items.length" :nothing="words.noCases">
      <CaseRows :page="cases.answer.value" grids />
    </Listing>
  </Frame>
</template>

<style scoped>
.desks {
  margin-block: var(--gap-3) var(--gap-4);
}
.stages {
  position: relative;
  display: flex;
  gap: var(--gap-2);
  margin: var(--gap-3) calc(-1 * var(--gap-4)) 0;
  padding: 3px var(--gap-4);
  overflow-x: auto;
}
.stages .button {
  min-height: 2.75rem;
  white-space: nowrap;
}
</style>
