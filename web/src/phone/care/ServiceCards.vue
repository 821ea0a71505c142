<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../api/query'
import { t } from '../../care/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { canPrint } from '../../lib/capabilities'
import { matchesAddress } from '../../place/address'
import PrintButton from '../../print/PrintButton.vue'
import { hasRole } from '../../session/session'
import Listing from '../../ui/Listing.vue'
import QrCode from '../../ui/QrCode.vue'
import SearchField from '../../ui/SearchField.vue'
import { localized, words } from '../../words/words'
import Frame from '../Frame.vue'

// Service cards (服务卡) with a QR code for each doorway, to print and cut out.

const cardsQuery = useQuery(() => '/round/cards')
const search = ref('')
const cards = computed(() =>
  (cardsQuery.data.value?.items ?? []).filter(
    ({ doorway }) => !search.value || matchesAddress(localized(doorway), search.value),
  ),
)
</script>

<template>
  <Frame :back="hasRole('grid_worker') ? '/today' : '/desk/window'">
    <header class="stack unprinted">
      <h1>{{ t.cards }}</h1>
      <p class="soft">{{ t.cardsHow }}</p>
      <SearchField v-model="search" :label="t.cardsOf" is-local />
      <PrintButton class="main">{{ t.print }}</PrintButton>
      <p v-if="!canPrint" class="soft">{{ t.printInBrowser }}</p>
    </header>
    <Listing :query="cardsQuery" :empty="!cards.length" :empty-text="search ? words.nothingFound : t.noCards">
      <ul>
        <li v-for="card in cards" :key="card.code" class="card">
          <a class="label" :href="`/card/${card.code}`">{{ localized(card.doorway) }}</a>
          <QrCode :to="`/card/${card.code}`" />
          <p>{{ t.scan }}</p>
          <Letterhead print-only />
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
/* A community has hundreds of doorways. */
@media screen {
  li {
    content-visibility: auto;
    contain-intrinsic-height: auto 16rem;
  }
}
svg {
  width: 9rem;
  padding: var(--gap-2);
  background: white;
}
</style>
