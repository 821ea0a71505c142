<script setup lang="ts">
import OfferForm from './OfferForm.vue'
import { computed, ref } from 'vue'
import type { CategoryView } from '../../api/types'
import { nameOf } from '../../words/words'
import { changes, items } from './data'
import { offersFor } from './offers'
import { t } from './words'

/** 推荐类别: frequent kinds of calls for which the district has no category yet. */
const offered = computed(() =>
  offersFor(
    (items.value ?? []).filter(each => each.kind === 'category').map(each => each.value as CategoryView),
    changes.value.filter(each => each.kind === 'category').map(each => each.code),
  ),
)
const done = ref('')
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.offers }}</h2>
      <p class="soft">{{ offered.length ? t.offersHow : t.noOffers }}</p>
    </header>
    <div class="stack">
      <p v-if="done" role="status">{{ done }}</p>
      <OfferForm v-for="offer in offered" :key="offer.code" :offer="offer" @added="done = t.offerAdded(nameOf(offer))" />
    </div>
  </article>
</template>
