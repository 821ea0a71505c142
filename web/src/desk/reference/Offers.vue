<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CategoryView } from '../../api/types'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { nameOf } from '../../words/words'
import { changes, items } from './data'
import OfferForm from './OfferForm.vue'
import { availableOffers } from './offers'
import { t } from './words'

/** 推荐类别: recommended categories that the district does not have yet. */
const offers = computed(() =>
  availableOffers(
    (items.value ?? []).filter(each => each.kind === 'category').map(each => each.value as CategoryView),
    changes.value.filter(each => each.kind === 'category'),
  ),
)
const statusMessage = ref('')
</script>

<template>
  <PageLayout :heading="t.offers" narrow>
    <template #meta>{{ offers.length ? t.offersHow : t.noOffers }}</template>
    <div class="stack">
      <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
      <OfferForm
        v-for="offer in offers"
        :key="offer.code"
        :offer="offer"
        @added="statusMessage = t.offerAdded(nameOf(offer))"
      />
    </div>
  </PageLayout>
</template>
