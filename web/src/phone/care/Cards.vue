<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { t } from '../../care/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { isAddress } from '../../place/address'
import { hasRole } from '../../session/session'
import Listing from '../../ui/Listing.vue'
import QrCode from '../../ui/QrCode.vue'
import SearchField from '../../ui/SearchField.vue'
import { localized, words } from '../../words/words'
import Frame from '../Frame.vue'

/** 服务卡, to be printed and cut out. */
const reading = read(() => '/round/cards')
const wanted = ref('')
const cards = computed(() =>
  (reading.answer.value?.items ?? []).filter(
    ({ doorway }) => !wanted.value || isAddress(localized(doorway), wanted.value),
  ),
)
const print = () => window.print()
</script>

<template>
  <Frame :back="hasRole('grid_worker') ? '/today' : '/desk/window'">
    <header class="stack unprinted">
      <h1>{{ t.cards }}</h1>
      <p class="soft">{{ t.cardsHow }}</p>
      <SearchField v-model="wanted" :label="t.cardsOf" is-local />
      <button type="button" class="button main" @click="print">{{ t.print }}</button>
    </header>
    <Listing :reading="reading" :empty="!cards.length" :nothing="wanted ? words.nothingFound : t.noCards">
      <ul>
        <li v-for="each in cards" :key="each.code" class="card">
          <a class="label" :href="`/card/${each.code}`">{{ localized(each.doorway) }}</a>
          <QrCode :to="`/card/${each.code}`" />
          <p>{{ t.scan }}</p>
          <Letterhead on-paper />
        </li>
      </ul>
    </Listing>
  </Frame>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-4);
  grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr));
}
li {
  border: 1px dashed var(--edge);
  text-align: center;
  justify-items: center;
  break-inside: avoid;
}
svg {
  width: 9rem;
  padding: var(--gap-2);
  background: white;
}
</style>
